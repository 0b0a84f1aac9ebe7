package io.clusterjar.agent.internal.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

class RewriterTest {
    private static final String PATCHED = Type.getInternalName(Patched.class);

    private final Rules rules = new Rules();

    public static final class Hooks {
        public static long time() {
            return 42;
        }

        public static Object name(Thread thread) {
            return "hooked " + thread.getName();
        }

        public static String text(Object receiver) {
            return "hooked";
        }

        public static StringBuilder builder(String text) {
            return new StringBuilder("hooked " + text);
        }

        public static Thread thread(String name) {
            return new Thread("hooked " + name);
        }

        public static int size(List<?> list) {
            return -1;
        }

        public static boolean isNegative(Object receiver, long value) {
            return value < 0;
        }

        public static long negate(Object receiver, long value) {
            return -value;
        }

        public static void entered(Object receiver, StringBuilder log) {
            log.append("entry ");
        }

        public static void returned(Object receiver, StringBuilder log) {
            log.append(" return");
        }
    }

    public static class Worker extends Thread {
        public Worker() {
            super("worker");
        }
    }

    public static class Calls extends Worker implements Supplier<Object> {
        @Override
        public Object get() {
            LongSupplier time = System::nanoTime;
            Supplier<String> bound = this::getName;
            Function<Worker, String> unbound = Worker::getName;
            return List.of(
                    System.nanoTime(), time.getAsLong(), getName(), super.getName(), bound.get(), unbound.apply(this));
        }
    }

    public static class Overrider extends Thread implements Supplier<Object> {
        @Override
        public String toString() {
            return "own " + super.toString().startsWith("Thread");
        }

        @Override
        public Object get() {
            Thread asThread = this;
            return List.of(toString(), asThread.toString());
        }
    }

    @SuppressWarnings("UnnecessaryStringBuilder")
    public static class Constructors extends Thread implements Supplier<Object> {
        public Constructors() {
            super(new Thread("inner").getName());
        }

        @Override
        public Object get() {
            Function<String, StringBuilder> reference = StringBuilder::new;
            CharSequence created = new StringBuilder(isAlive() ? "a" : "b").append("!");
            return List.of(getName(), created.toString(), reference.apply("c").toString());
        }
    }

    public static class Interfaces implements Supplier<Object> {
        @Override
        public Object get() {
            List<String> list = List.of("a");
            ToIntFunction<List<?>> reference = List::size;
            return List.of(list.size(), reference.applyAsInt(list));
        }
    }

    public static class Patched implements Supplier<Object> {
        long countDown(long value) {
            while (value > 3) {
                value--;
            }
            return value;
        }

        void log(StringBuilder log) {
            log.append("body");
        }

        @Override
        public Object get() {
            StringBuilder log = new StringBuilder();
            log(log);
            return Arrays.asList(countDown(9), countDown(-7), log.toString());
        }
    }

    @Test
    void shouldRedirectCallsAndMethodReferencesWhenTheyGoThroughASubclass() throws Exception {
        rules.redirect("java/lang/System.nanoTime()J", Hooks.class, "time");
        rules.redirect("java/lang/Thread.getName()Ljava/lang/String;", Hooks.class, "name");

        String name = "hooked worker";
        assertThat(run(read(Calls.class))).isEqualTo(List.of(42L, 42L, name, name, name, name));
    }

    @Test
    void shouldKeepOverridesAndSuperCallsWhenTheMethodIsNotFinal() throws Exception {
        rules.redirect("java/lang/Thread.toString()Ljava/lang/String;", Hooks.class, "text");

        assertThat(run(read(Overrider.class))).isEqualTo(List.of("own true", "hooked"));
    }

    @Test
    void shouldRedirectNewButNotSuperWhenTheRuleNamesAConstructor() throws Exception {
        rules.redirect("java/lang/Thread.<init>(Ljava/lang/String;)V", Hooks.class, "thread");
        rules.redirect("java/lang/StringBuilder.<init>(Ljava/lang/String;)V", Hooks.class, "builder");

        assertThat(run(read(Constructors.class))).isEqualTo(List.of("hooked inner", "hooked b!", "hooked c"));
    }

    @Test
    void shouldRedirectWhenTheRuleNamesAnInterface() throws Exception {
        rules.redirect("java/util/List.size()I", Hooks.class, "size");

        assertThat(run(read(Interfaces.class))).isEqualTo(List.of(-1, -1));
    }

    @ParameterizedTest
    @ValueSource(ints = {Opcodes.V1_6, Opcodes.V1_8, Opcodes.V17, Opcodes.V25})
    void shouldPatchBodiesWhenTheMethodStartsWithALoop(int version) throws Exception {
        rules.replaceIf(PATCHED + ".countDown(J)J", Hooks.class, "isNegative", "negate");
        rules.onEntry(PATCHED + ".log(Ljava/lang/StringBuilder;)V", Hooks.class, "entered");
        rules.onReturn(PATCHED + ".log(Ljava/lang/StringBuilder;)V", Hooks.class, "returned");

        assertThat(run(withVersion(read(Patched.class), version))).isEqualTo(List.of(3L, 7L, "entry body return"));
    }

    @Test
    void shouldEmitNoFramesWhenTheClassFileIsOlderThanJava6() throws Exception {
        rules.replaceIf(PATCHED + ".countDown(J)J", Hooks.class, "isNegative", "negate");

        assertThat(run(withVersion(read(Patched.class), Opcodes.V1_2))).isEqualTo(List.of(3L, 7L, "body"));
    }

    @Test
    void shouldNameTheHookWhenItsSignatureDoesNotFit() {
        rules.redirect("java/lang/System.nanoTime()J", Hooks.class, "name");

        assertThatThrownBy(() -> run(read(Calls.class))).hasMessageContainingAll("Hooks.name", "System.nanoTime()J");
    }

    @Test
    void shouldReportRequiredRulesWhenTheJdkDoesNotMatchThem() {
        rules.replaceIf("java/util/Timer.gone(J)J", Hooks.class, "isNegative", "negate");
        rules.replaceIf("java/util/Timer.rare(J)J", Hooks.class, "isNegative", "negate")
                .optional();
        rules.replaceIf("java/util/OtherTimer.rare(J)J", Hooks.class, "isNegative", "negate")
                .optional();
        rules.redirect("java/lang/System.picoTime()J", Hooks.class, "time");
        rules.redirect("java/lang/System.nanoTime()J", Hooks.class, "time").onlyInJdk("java/util/Timer");
        rules.redirect("java/lang/System.currentTimeMillis()J", Hooks.class, "time")
                .onlyInJdk("java/util/Tim*", "!java/util/TimeZone");

        rewriter().rewrite(new ClassFile(read("java/util/Timer").bytes(), Origin.JDK));

        assertThat(rules.missingInJdk(new Hierarchy(RewriterTest::read)))
                .containsExactly(
                        "the method java/util/Timer.gone(J)J",
                        "the method java/util/Timer.rare(J)J",
                        "the method java/lang/System.picoTime()J",
                        "a call of java/lang/System.nanoTime()J in java/util/Timer");
        assertThat(List.of("java/util/Timer$1", "java/util/TimerTask")).allMatch(rules::coversJdkClass);
        assertThat(List.of("java/util/TimeZone$1", "java/util/Date")).noneMatch(rules::coversJdkClass);
    }

    @Test
    void shouldRefuseALibraryClassWhenItLacksAPatchedMethod() {
        String library = "org/json/JSONPointer";
        ClassFile file = new ClassFile(read(library).bytes(), Origin.LIBRARY);
        rules.replaceIf(library + ".rare(J)J", Hooks.class, "isNegative", "negate")
                .optional();
        assertThat(rewriter().rewrite(file)).isEqualTo(file.bytes());

        rules.replaceIf(library + ".gone(J)J", Hooks.class, "isNegative", "negate");

        assertThatIllegalStateException()
                .isThrownBy(() -> rewriter().rewrite(file))
                .withMessageContaining("does not have the method " + library + ".gone(J)J");
    }

    @Test
    void shouldRefuseALibraryClassWhenItsVisitorChangesNothing() {
        String library = "org/json/JSONPointer";
        ClassFile file = new ClassFile(read(library).bytes(), Origin.LIBRARY);
        rules.visitLibrary((next, context) -> next);
        assertThat(rewriter().rewrite(file)).isEqualTo(file.bytes());

        rules.visitLibrary((next, context) -> new ClassVisitor(Opcodes.ASM9, next) {});

        assertThatIllegalStateException()
                .isThrownBy(() -> rewriter().rewrite(file))
                .withMessageContaining("does not have the code that a visitor changes in " + library);
    }

    private Rewriter rewriter() {
        return new Rewriter(rules, new Hierarchy(RewriterTest::read));
    }

    private Object run(ClassFile file) throws ReflectiveOperationException {
        class Loader extends ClassLoader {
            Loader() {
                super(RewriterTest.class.getClassLoader());
            }

            Class<?> define(byte[] bytes) {
                return defineClass(null, bytes, 0, bytes.length);
            }
        }
        Class<?> type = new Loader().define(rewriter().rewrite(file));
        return ((Supplier<?>) type.getConstructor().newInstance()).get();
    }

    private static ClassFile withVersion(ClassFile file, int version) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor downgrade = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public void visit(int unused, int access, String name, String generic, String parent, String[] interfaces) {
                super.visit(version, access, name, null, parent, interfaces);
            }
        };
        new ClassReader(file.bytes()).accept(downgrade, version < Opcodes.V1_6 ? ClassReader.SKIP_FRAMES : 0);
        return new ClassFile(writer.toByteArray(), file.origin());
    }

    private static ClassFile read(Class<?> type) {
        return read(Type.getInternalName(type));
    }

    private static ClassFile read(String name) {
        try (InputStream in = RewriterTest.class.getResourceAsStream("/" + name + ".class")) {
            return in == null ? null : new ClassFile(in.readAllBytes(), Origin.APPLICATION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
