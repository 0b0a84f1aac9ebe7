package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.testing.Jdks;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jctools.queues.MessagePassingQueue;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;

/**
 * Compiles and runs a user program on the module path and on the class path, with every installed JDK. The program uses
 * every exported package and no JVM flag.
 */
@Tag("once")
@Tag("slow")
class JavaModuleTest {
    private static final String MODULE = "io.clusterjar.core";
    private static final String USERS_MODULE = "module shop { requires " + MODULE + "; }";
    private static final String PROGRAM = """
            package shop;

            import io.clusterjar.ClusterNode;
            import io.clusterjar.Cut;
            import io.clusterjar.EmbeddedCluster;
            import io.clusterjar.Fault;
            import io.clusterjar.LocalClient;
            import io.clusterjar.Plane;
            import io.clusterjar.check.Invariants;
            import io.clusterjar.simulation.plan.FaultMix;
            import io.clusterjar.simulation.Simulation;
            import java.time.Duration;

            public final class Main {
                public static void main(String[] args) {
                    try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start();
                            LocalClient client = cluster.client()) {
                        client.set("cart:42", "book");
                        cluster.await().replicated();
                        ClusterNode old = cluster.masterOf("cart:42");
                        Fault cut = cluster.network().isolate(old, Cut.RESET.on(Plane.BUS, Plane.REPLICATION));
                        cluster.await().fastForward().masterOf("cart:42").isNot(old);
                        cut.close();
                        cluster.await().fastForward().converged();
                        System.out.println(client.get("cart:42"));
                    }
                    Simulation.of(EmbeddedCluster.builder().replicas(1))
                            .faults(FaultMix.standard())
                            .invariants(Invariants.oneVotePerEpoch())
                            .duration(Duration.ofSeconds(20))
                            .run()
                            .assertPassed();
                    System.out.println("simulated by " + Main.class.getModule() + " with "
                            + EmbeddedCluster.class.getModule());
                }
            }
            """;

    private final Path directory;
    private final List<String> libraries;

    JavaModuleTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        libraries = new ArrayList<>();
        for (Class<?> type : List.of(
                CloseHelper.class, MpscUnboundedVarHandleArrayQueue.class, MessagePassingQueue.class, Nullable.class)) {
            libraries.add(home(type).toString());
        }
    }

    private static Path home(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** Packs the classes into a JAR, as the build does. */
    @BeforeEach
    void pack() throws Exception {
        Path classes = home(EmbeddedCluster.class);
        Path jar = directory.resolve("core.jar");
        try (OutputStream out = Files.newOutputStream(jar);
                JarOutputStream packed = new JarOutputStream(out);
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                add(packed, classes.relativize(file).toString(), file);
            }
            if (!Files.exists(classes.resolve("module-info.class"))) { // The classes were not compiled by Maven.
                Path source = Path.of("src", "main", "java", "module-info.java");
                Path descriptor = directory.resolve("descriptor");
                String own = System.getProperty("java.home");
                String all = String.join(File.pathSeparator, libraries) + File.pathSeparator + home(Load.class);
                run(
                        own,
                        "javac",
                        "--release",
                        "17",
                        "-d",
                        descriptor.toString(),
                        "-p",
                        all,
                        "--patch-module",
                        MODULE + "=" + classes,
                        source.toString());
                add(packed, "module-info.class", descriptor.resolve("module-info.class"));
            }
        }
        libraries.add(jar.toString());
    }

    private static void add(JarOutputStream jar, String name, Path file) throws IOException {
        jar.putNextEntry(new JarEntry(name.replace(File.separatorChar, '/')));
        Files.copy(file, jar);
        jar.closeEntry();
    }

    @Test
    void shouldRunOnTheModulePathWithoutFlags() throws Exception {
        for (Path jdk : Jdks.all()) {
            Path classes = compile(jdk, "-p", PROGRAM, USERS_MODULE);

            String printed = run(jdk.toString(), "java", "-p", path(classes), "-m", "shop/shop.Main");

            assertThat(printed)
                    .as("%s", jdk)
                    .isEqualTo("book\nsimulated by module shop with module io.clusterjar.core\n");
        }
    }

    @Test
    void shouldRunOnTheClassPathWithoutFlags() throws Exception {
        for (Path jdk : Jdks.all()) {
            Path classes = compile(jdk, "-cp", PROGRAM);

            String printed = run(jdk.toString(), "java", "-cp", path(classes), "shop.Main");

            assertThat(printed)
                    .as("%s", jdk)
                    .matches("book\nsimulated by unnamed module \\S+ with unnamed module \\S+\n");
        }
    }

    @Test
    void shouldNotCompileWhenAModuleUsesInternalPackages() throws Exception {
        String source = "package shop; class Main { io.clusterjar.internal.launch.Launcher launcher; }";

        Result result = javac(Path.of(System.getProperty("java.home")), "-p", source, USERS_MODULE);

        assertThat(result.status()).isNotZero();
        assertThat(result.printed()).contains("package io.clusterjar.launch is not visible");
    }

    private String path(Path classes) {
        return Stream.concat(libraries.stream(), Stream.of(classes.toString()))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Path compile(Path jdk, String option, String... sources) throws Exception {
        Result result = javac(jdk, option, sources);
        assertThat(result.printed()).as("%s", jdk).isEmpty();
        assertThat(result.status()).isZero();
        return directory.resolve("classes");
    }

    private Result javac(Path jdk, String option, String... sources) throws Exception {
        Path out = Files.createDirectories(directory.resolve("classes"));
        List<String> command = new ArrayList<>(List.of(
                "-Xlint:all,-requires-automatic",
                "-d",
                out.toString(),
                option,
                String.join(File.pathSeparator, libraries)));
        for (String source : sources) {
            Path file = directory.resolve(source.startsWith("module") ? "module-info.java" : "Main.java");
            command.add(Files.writeString(file, source).toString());
        }
        return result(jdk.toString(), "javac", command.toArray(String[]::new));
    }

    private record Result(int status, String printed) {}

    private static String run(String javaHome, String tool, String... arguments) throws Exception {
        Result result = result(javaHome, tool, arguments);
        assertThat(result.status()).as(result.printed()).isZero();
        return result.printed();
    }

    private static Result result(String javaHome, String tool, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Path.of(javaHome, "bin", tool).toString()));
        command.addAll(Arrays.asList(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream printed = process.getInputStream()) {
            String text = new String(printed.readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), text.replace(System.lineSeparator(), "\n"));
        }
    }
}
