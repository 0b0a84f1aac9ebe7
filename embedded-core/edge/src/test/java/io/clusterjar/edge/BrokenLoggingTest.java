package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.testing.OtherJvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Runs a failover and an edge machine in a JVM whose logging set-up throws. */
@Tag("slow")
class BrokenLoggingTest {
    private static final String CAUSE = "broken on purpose";

    /** The argument is the logger whose handler throws, or {@code finder} if every look-up fails to link. */
    @ParameterizedTest
    @TieredSource(
            value = "finder",
            addsLong = {"io.clusterjar", "io.clusterjar.node"})
    void shouldKeepNodesRunningAndReportTheFailureOncePerLogger(String broken, @TempDir Path directory)
            throws Exception {
        List<String> command = OtherJvm.command(
                System.getProperty("java.home"),
                List.of("-XX:TieredStopAtLevel=1"),
                Application.class,
                broken,
                directory.resolve("data").toString());
        if (broken.equals("finder")) {
            Path services = Files.createDirectories(directory.resolve("META-INF/services"));
            Files.writeString(services.resolve(System.LoggerFinder.class.getName()), BrokenFinder.class.getName());
            int classPath = command.indexOf("-cp") + 1;
            command.set(classPath, directory + File.pathSeparator + command.get(classPath));
        }
        Process jvm = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            String errors = new String(jvm.getErrorStream().readAllBytes(), UTF_8);

            assertThat(jvm.waitFor()).as(errors).isZero();
            assertThat(errors)
                    .containsOnlyOnce("clusterjar: logging has failed, so messages of io.clusterjar.node are lost")
                    .contains(CAUSE);
        } finally {
            jvm.destroyForcibly();
        }
    }

    /** Fails as SLF4J's bridge does on an older SLF4J. */
    public static final class BrokenFinder extends System.LoggerFinder {
        @Override
        public System.Logger getLogger(String name, Module module) {
            throw new NoSuchMethodError(CAUSE);
        }
    }

    static final class Application {
        public static void main(String[] args) {
            Logger logger = Logger.getLogger(args[0]);
            logger.setLevel(Level.ALL);
            logger.setUseParentHandlers(false);
            logger.addHandler(new StreamHandler() {
                @Override
                public synchronized void publish(LogRecord line) {
                    throw new IllegalStateException(CAUSE);
                }
            });

            try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start()) {
                cluster.client().set("stock", "7");
                ClusterNode master = cluster.masterOf("stock");
                master.crash();
                cluster.await().fastForward().masterOf("stock").isNot(master);
                assertThat(cluster.client().get("stock")).isEqualTo("7");
            }
            try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[1])).start()) {
                edge.client().execute("EVAL", "redis.log(redis.LOG_WARNING, 'text')", "0");
                edge.client().set("stock", "7");
                edge.machine()
                        .handle()
                        .await()
                        .untilAsserted(() -> assertThat(edge.health().reasons()).isEmpty());
            }
            assertThat(logger.getHandlers()).hasSize(1); // keeps the logger, which its manager refers to weakly
        }
    }
}
