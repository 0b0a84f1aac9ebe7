package io.clusterjar.agent.internal.install;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.internal.cache.CacheDirectory;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;

class JdkPatcherTest {
    private final Instrumentation unused = (Instrumentation) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Instrumentation.class}, (proxy, method, arguments) -> {
                throw new AssertionError("Unexpected call of " + method);
            });
    private final Rules rules = new Rules();

    public static final class Hooks {
        public static void nothing() {}
    }

    @Test
    void shouldLeaveTheJdkUntouchedWhenItLacksAMethod() {
        rules.onEntry("java/lang/Thread.start()V", Hooks.class, "nothing");
        rules.onEntry("java/lang/Thread.removed()V", Hooks.class, "nothing");
        rules.onEntry("java/lang/Removed.run()V", Hooks.class, "nothing");

        assertThatThrownBy(new JdkPatcher(unused, rules, CacheDirectory.none())::install)
                .hasMessage("This JDK does not have the method java/lang/Thread.removed()V;"
                        + " the method java/lang/Removed.run()V");
    }

    @Test
    void shouldLeaveTheJdkUntouchedWhenAVisitorChangesNothing() {
        rules.visitJdk((next, context) -> new ClassVisitor(Opcodes.ASM9, next) {}, "java/net/Socket");

        assertThatThrownBy(new JdkPatcher(unused, rules, CacheDirectory.none())::install)
                .hasMessage("This JDK does not have the code that a visitor changes in java/net/Socket");
    }
}
