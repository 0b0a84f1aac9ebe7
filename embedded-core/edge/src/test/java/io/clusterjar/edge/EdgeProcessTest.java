package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.Precondition;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Runs an edge application in a JVM of its own. */
@Tag("slow")
class EdgeProcessTest {
    private static final String JAVA_HOME = System.getProperty("java.home");

    @TempDir
    Path directory;

    /** Writes a key and never closes. */
    static final class Forgetful {
        private Forgetful() {}

        public static void main(String[] args) throws InterruptedException {
            LogManager.getLogManager().reset();
            EdgeRedis edge = EdgeRedis.builder(Path.of(args[0])).start();
            edge.machine().closeLater(() -> edge.machine().nodes().get(0).execute("SET", "closed", "by the hook"));
            edge.client().set("k", "v");
            System.out.println("ready");
            new CountDownLatch(1).await();
        }
    }

    /** Fills the heap with keys, twice. */
    static final class Greedy {
        private static final String VALUE = "x".repeat(20_000);

        private Greedy() {}

        public static void main(String[] args) {
            LogManager.getLogManager().reset();
            try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[0])).start()) {
                System.out.println("too large: " + refusesHugeValue(edge));
                int first = fill(edge, 0);
                System.out.println("intact: " + VALUE.equals(edge.client().get("key0")));
                edge.client().execute("FLUSHALL");
                long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
                int second = 0;
                while (second < first / 2 && System.nanoTime() - deadlineNs < 0) {
                    second = fill(edge, second); // refused until the JVM has collected the old keys
                }
                System.out.println("refilled: " + (first > 500 && second >= first / 2));
                System.out.println("alone: "
                        + (refusesHugeValue(edge) && VALUE.equals(edge.client().get("key0"))));
            }
        }

        /** Uses a script, because {@code SETRANGE} creates a sparse string, which needs little memory. */
        private static boolean refusesHugeValue(EdgeRedis edge) {
            try {
                edge.client().eval("redis.call('SET', KEYS[1], string.rep('x', 400000000))", List.of("huge"));
                return false;
            } catch (RedisErrorException refused) {
                if (!String.valueOf(refused.getMessage()).contains("memory")) {
                    throw refused;
                }
                return !edge.client().exists("huge");
            }
        }

        /** Adds keys until one is refused, and returns the number of keys. */
        private static int fill(EdgeRedis edge, int from) {
            for (int keys = from; ; keys++) {
                try {
                    edge.client().set("key" + keys, VALUE);
                } catch (RedisErrorException refused) {
                    if (!String.valueOf(refused.getMessage()).matches("(?s).*OOM .*Java heap is full.*")) {
                        throw refused;
                    }
                    return keys;
                }
            }
        }
    }

    @Test
    void shouldLockTheDirectoryAndCloseWhenTheProcessIsTerminated() throws IOException, InterruptedException {
        Process process =
                OtherJvm.start(JAVA_HOME, List.of("-XX:TieredStopAtLevel=1"), Forgetful.class, directory.toString());
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            assertThat(output.lines().anyMatch("ready"::equals)).isTrue();
            assertThatThrownBy(() -> EdgeRedis.builder(directory).start())
                    .hasMessageContaining("in use by another process");

            Precondition.require(process.supportsNormalTermination(), "needs SIGTERM");
            process.destroy();
            process.waitFor();
        } finally {
            process.destroyForcibly().waitFor();
        }
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.client().get("k")).isEqualTo("v");
            assertThat(edge.client().get("closed")).isEqualTo("by the hook");
        }
    }

    @ParameterizedTest
    @TieredSource(value = "-XX:+UseSerialGC", addsLong = "-XX:+UseG1GC")
    void shouldRefuseOnlyTheRequestWithoutSystemGcWhenTheHeapIsFull(String collector)
            throws IOException, InterruptedException {
        Path log = directory.resolve("gc.log");
        List<String> options =
                List.of("-Xmx64m", collector, "-XX:TieredStopAtLevel=1", "-Xloggc:" + log, "-Xlog:all=off:stdout");
        Process process = OtherJvm.start(
                JAVA_HOME, options, Greedy.class, directory.resolve("data").toString());
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            assertThat(output.lines().toList())
                    .containsSubsequence("too large: true", "intact: true", "refilled: true", "alone: true");
            assertThat(log).content().contains("Pause").doesNotContain("System.gc()");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
