package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.OtherJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets a JVM with an open machine exit, which runs the same hooks as SIGTERM. */
@Tag("slow")
class ShutdownTest {
    @TempDir
    Path directory;

    /** Closes the machine in its own hook, once {@code java.util.logging} has removed its handlers. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) throws IOException {
            LogManager.getLogManager().reset();
            CompletableFuture<Boolean> reset = new CompletableFuture<>();
            Logger.getLogger("").setLevel(Level.parse(args[1]));
            Logger.getLogger("").addHandler(new StreamHandler() {
                @Override
                public synchronized void close() {
                    reset.complete(true);
                }
            });
            EdgeRedis edge =
                    EdgeRedis.builder(Path.of(args[0])).shutdownHook(false).start();
            System.out.println("has a hook: " + edge.machine().removeShutdownHook());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                reset.join();
                edge.client().set("order:1", "paid");
                edge.close();
            }));
            System.exit(0);
        }
    }

    /** Starts and closes a machine with an HTTP port. */
    static final class Minimal {
        private Minimal() {}

        public static void main(String[] args) {
            EdgeRedis edge = EdgeRedis.builder(Path.of(args[0]))
                    .http("127.0.0.1", Integer.parseInt(args[1]))
                    .start();
            System.out.println(edge.health());
            System.exit(0);
        }
    }

    private List<String> run(List<String> options, Class<?> main, String argument)
            throws IOException, InterruptedException {
        Process process =
                OtherJvm.start(System.getProperty("java.home"), options, main, directory.toString(), argument);
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = output.lines().toList();
            assertThat(process.waitFor()).as("%s", lines).isZero();
            return lines;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldServeTheHookOfTheApplicationAndLogTheShutdown() throws IOException, InterruptedException {
        assertThat(run(List.of(), Application.class, "INFO"))
                .contains("has a hook: false")
                .anyMatch(line -> line.endsWith("Z INFO edge node-1: is shutting down"));

        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.client().get("order:1")).isEqualTo("paid");
        }
    }

    @Test
    @Tag("long")
    void shouldKeepTheLevelOfTheLogDuringTheShutdown() throws IOException, InterruptedException {
        assertThat(run(List.of(), Application.class, "WARNING"))
                .contains("has a hook: false")
                .noneMatch(line -> line.contains("is shutting down"));
    }

    @Test
    void shouldNeedOnlyTwoModulesOfTheJdk() throws IOException, InterruptedException {
        String port = Integer.toString(FreePorts.consecutive(2));

        assertThat(run(List.of("--limit-modules", "java.base,java.management"), Minimal.class, port))
                .contains("ready")
                .anyMatch(line -> line.endsWith("edge node-1: is shutting down"));
    }
}
