package io.clusterjar.agent.internal.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.simulation.SeedResult;
import io.clusterjar.testing.Tier;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each of the {@link BlockingPrograms} has the same outcome in a simulation as on this JVM, and replays exactly. */
class BlockingLikeJvmTest {
    private static final List<String> PACKAGES = List.of(
            "java.base/java/lang",
            "java.base/java/lang/ref",
            "java.base/java/util/concurrent",
            "java.base/java/util/concurrent/locks",
            "java.base/java/net",
            "java.net.http/java/net/http");

    /** A guard refuses child processes, and the others are the bases of classes in the table. */
    private static final Pattern EXEMPT = Pattern.compile("Process|Abstract\\w+");

    private static Programs programs;

    @BeforeAll
    static void createPool() {
        programs = new Programs();
    }

    @AfterAll
    static void closePool() {
        programs.close();
    }

    static Stream<String> names() {
        return BlockingPrograms.all().keySet().stream();
    }

    static Stream<String> selectedNames() {
        String selection =
                Tier.select("Thread.*|S(tructured|table|coped|ocket).*|Http.*|.* that is common", ".*", ".*");
        return names().filter(name -> name.matches(selection));
    }

    @ParameterizedTest
    @MethodSource("selectedNames")
    void shouldBehaveAsOnAPlainJvm(String name) throws Exception {
        for (boolean virtual : List.of(false, true)) {
            for (boolean interrupts : List.of(false, true)) {
                String simulated = simulate(name, virtual, interrupts);
                // A short time could not prove that the real call ends by itself, and a long one would slow the others.
                Duration patience = Duration.ofMillis(simulated.startsWith(Stage.WAITED) ? 2 * Stage.SHORT_MS : 30_000);

                assertThat(simulated)
                        .as("%s, virtual=%s, interrupt=%s", name, virtual, interrupts)
                        .isEqualTo(new Stage(virtual, interrupts)
                                .run(BlockingPrograms.all().get(name), patience));
            }
        }
    }

    private static String simulate(String name, boolean virtual, boolean interrupts) {
        Programs.Program program = () -> Programs.scheduler()
                .run()
                .reached("outcome "
                        + new Stage(virtual, interrupts)
                                .run(BlockingPrograms.all().get(name), Duration.ofSeconds(1)));
        SeedResult result = programs.run(1, program);
        assertThat(result.passed()).as(result::report).isTrue();
        assertThat(programs.run(1, program).traceHash())
                .as("the trace of a second run")
                .isEqualTo(result.traceHash());
        return result.probes().stream()
                .filter(probe -> probe.startsWith("outcome "))
                .map(probe -> probe.substring("outcome ".length()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldCoverEveryInterruptibleMethod() throws Exception {
        Set<String> covered = names().map(name -> name.split("[ (]", 2)[0]).collect(Collectors.toSet());
        Set<String> missing = new TreeSet<>();
        for (Class<?> type : publicClasses()) {
            for (Method method : type.getDeclaredMethods()) {
                boolean blocks = Modifier.isPublic(method.getModifiers())
                        && !method.isBridge()
                        && List.of(method.getExceptionTypes()).contains(InterruptedException.class);
                // Any implementation covers the method of an interface.
                Predicate<String> covers = type.isInterface()
                        ? name -> name.endsWith("." + method.getName())
                        : (type.getSimpleName() + "." + method.getName())::equals;
                if (blocks
                        && !EXEMPT.matcher(type.getSimpleName()).matches()
                        && covered.stream().noneMatch(covers)) {
                    missing.add(type.getSimpleName() + "." + method.getName());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static List<Class<?>> publicClasses() throws Exception {
        List<Class<?>> classes = new ArrayList<>();
        for (String directory : PACKAGES) {
            String prefix = directory.substring(directory.indexOf('/') + 1).replace('/', '.') + ".";
            try (Stream<Path> files =
                    Files.list(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", directory))) {
                for (String file : files.map(it -> it.getFileName().toString()).toList()) {
                    if (file.matches("\\w+\\.class")) {
                        classes.add(Class.forName(
                                prefix + file.replace(".class", ""), false, ClassLoader.getPlatformClassLoader()));
                    }
                }
            }
        }
        return classes.stream()
                .filter(type -> Modifier.isPublic(type.getModifiers()))
                .toList();
    }
}
