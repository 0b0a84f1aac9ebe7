package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.PATIENCE;
import static io.clusterjar.edge.OutboxFixture.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.testing.OtherJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start counts events in old data that exceeds its heap, in a JVM that exits at an {@link OutOfMemoryError}. */
@Tag("slow")
class CountInSmallHeapTest {
    private static final int EVENTS = 200;
    private static final int DATA_BYTES = 40_000_000;
    private static final Map<String, String> EVENT = Map.of("scan", "x".repeat(DATA_BYTES / EVENTS));

    @TempDir
    Path directory;

    /** Restores the backup if there is one, and otherwise starts without the outbox. */
    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            EdgeRedisBuilder builder = EdgeRedis.builder(Path.of(args[0], "shop"));
            Path backup = Path.of(args[0], "backup.rdb");
            if (Files.exists(backup)) {
                builder.outbox(OFFLINE, STREAM).restoreReplacing(backup);
            }
            try (EdgeRedis edge = builder.start()) {
                System.out.println("stock=" + edge.client().incr("stock"));
            }
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "queue, true, has deleted 200 undelivered events",
            addsLong = {
                "value, false, cannot be counted",
                "key, true, cannot be counted",
                "element, true, cannot be counted"
            })
    void shouldRestoreWhenTheOldDataExceedsTheHeap(String large, boolean rewritten, String warning) throws Exception {
        try (EdgeRedis edge = startWithOutbox()) {
            edge.backup(directory.resolve("backup.rdb"));
            switch (large) {
                case "value" -> edge.client().set("large", "x".repeat(DATA_BYTES));
                case "key" -> edge.client().set("x".repeat(DATA_BYTES), "1");
                case "element" -> edge.client().execute("RPUSH", "clusterjar:outbox:{3560}", "x".repeat(DATA_BYTES));
                default -> {
                    for (int i = 0; i < EVENTS; i++) {
                        edge.client().withEvent(EVENT).incr("sold");
                    }
                }
            }
            if (rewritten) {
                rewrite(edge);
            }
        }

        assertThat(runProgram("-XX:+UseG1GC")).contains("stock=8", warning);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseSerialGC"})
    void shouldStartWhenTheUnusedQueueExceedsTheHeap(String collector) throws Exception {
        try (EdgeRedis edge = startWithOutbox()) {
            for (int i = 0; i < EVENTS; i++) {
                edge.outbox().add(EVENT);
            }
        }

        assertThat(runProgram(collector)).contains("stock=8", "undelivered events, but this machine has no outbox");
    }

    private EdgeRedis startWithOutbox() {
        EdgeRedis edge = EdgeRedis.builder(directory.resolve("shop"))
                .outbox(OFFLINE, STREAM)
                .start();
        edge.client().set("stock", "7");
        return edge;
    }

    private static void rewrite(EdgeRedis edge) {
        edge.client().execute("BGREWRITEAOF");
        try (EmbeddedRedis any =
                EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start()) {
            any.await()
                    .untilAsserted(() -> assertThat((String) edge.client().execute("INFO", "persistence"))
                            .contains("aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
        }
    }

    private String runProgram(String collector) throws Exception {
        List<String> options = List.of("-Xmx32m", collector, "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(
                        OtherJvm.command(System.getProperty("java.home"), options, Program.class, directory.toString()))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
