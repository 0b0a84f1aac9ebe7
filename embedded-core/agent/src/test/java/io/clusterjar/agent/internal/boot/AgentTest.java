package io.clusterjar.agent.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Proxy;
import java.util.concurrent.locks.LockSupport;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

class AgentTest {
    public static final class Hooks {
        public static void nothing() {}
    }

    @Test
    void shouldOpenNoJdkPackageToTheClassPath() throws Exception {
        Agent.install();

        assertThat(JdkAccess.lookupIn(String.class).findVarHandle(String.class, "value", byte[].class))
                .isNotNull();
        assertThatThrownBy(() -> String.class.getDeclaredField("value").setAccessible(true))
                .isInstanceOf(InaccessibleObjectException.class);
    }

    @Test
    void shouldKeepThePatchesWhenAnotherAgentRetransformsAClass() throws Exception {
        Rules rules = Agent.install();

        Agent.instrumentation().retransformClasses(Thread.class, ClassLoader.class, LockSupport.class);

        assertThat(Agent.install()).isSameAs(rules);
    }

    @Test
    void shouldLeaveTheJdkUntouchedWhenItLacksAMethod() {
        Instrumentation unused = (Instrumentation) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Instrumentation.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("Unexpected call of " + method);
                });
        Rules rules = new Rules();
        rules.onEntry("java/lang/Thread.start()V", Hooks.class, "nothing");
        rules.onEntry("java/lang/Thread.removed()V", Hooks.class, "nothing");
        rules.onEntry("java/lang/Removed.run()V", Hooks.class, "nothing");

        assertThatThrownBy(new JdkPatcher(unused, rules)::install)
                .hasMessage("This JDK does not have the method java/lang/Thread.removed()V;"
                        + " the method java/lang/Removed.run()V");
    }

    @Test
    void shouldExplainTheClassPathWhenAClassIsInAModule() {
        Class<?> inModule = ToolProvider.getSystemJavaCompiler().getClass();

        assertThatThrownBy(() -> SetupCheck.requireUnnamedModule(inModule))
                .hasMessageContainingAll("module jdk.compiler", "<useModulePath>false</useModulePath>");
    }

    @Test
    void shouldNameTheJarForEachBuildToolWhenTheAgentIsMissing() {
        assertThat(SetupCheck.missingAgent("1.2.3", "C:\\My Jars\\clusterjar-agent-1.2.3.jar"))
                .contains(
                        "<argLine>\"-javaagent:${settings.localRepository}/io/clusterjar/clusterjar-agent/1.2.3/"
                                + "clusterjar-agent-1.2.3.jar\"</argLine>",
                        "tasks.test {",
                        "\"-javaagent:C:\\My Jars\\clusterjar-agent-1.2.3.jar\"");
    }
}
