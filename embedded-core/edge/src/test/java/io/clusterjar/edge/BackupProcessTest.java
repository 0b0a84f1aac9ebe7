package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OptionalPart;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores a Chronicle store of twice the heap size in other JVMs, and kills one while it restores. */
@Tag("slow")
class BackupProcessTest {
    private static final int HEAP_MB = 64;
    private static final int KEYS = 16_384;
    private static final int VALUE_BYTES = 8192;
    private static final List<String> OPTIONS = List.of(
            "-Xmx" + HEAP_MB + "m",
            "-XX:TieredStopAtLevel=1",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED");

    @TempDir
    Path directory;

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldRestoreDataLargerThanTheHeapWhenTheFirstAttemptIsKilled() throws Exception {
        OptionalPart.CHRONICLE.assumeAvailable();
        assertSucceeds("backup");
        assertThat(Files.size(directory.resolve("backup.rdb"))).isGreaterThan(2L * HEAP_MB << 20);

        Process killed = start("restore");
        try {
            while (killed.isAlive() && !Files.exists(directory.resolve("data/restore-unverified/appendonly.aof"))) {
                killed.waitFor(1, TimeUnit.MILLISECONDS);
            }
        } finally {
            killed.destroyForcibly().waitFor();
        }

        assertSucceeds("restore");
    }

    private Process start(String step) throws IOException {
        return OtherJvm.start(System.getProperty("java.home"), OPTIONS, Application.class, step, directory.toString());
    }

    private void assertSucceeds(String step) throws IOException, InterruptedException {
        Process process = start(step);
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Application {
        private Application() {}

        public static void main(String[] args) {
            Path file = Path.of(args[1], "backup.rdb");
            EdgeRedisBuilder builder = EdgeRedis.builder(Path.of(args[1], "data"))
                    .config("appendfsync", "no")
                    .chronicle(KEYS, VALUE_BYTES);
            if (args[0].equals("backup")) {
                try (EdgeRedis edge = builder.start()) {
                    for (int i = 0; i < KEYS; i++) {
                        edge.client().set("key:" + i, value(i));
                    }
                    edge.backup(file);
                    edge.client().set("key:0", "written after the backup");
                }
            } else {
                try (EdgeRedis edge = builder.restoreReplacing(file).start()) {
                    for (int i = 0; i < KEYS; i++) {
                        assertThat(edge.client().get("key:" + i)).isEqualTo(value(i));
                    }
                }
            }
        }

        /** Returns text that LZF cannot compress. */
        private static String value(int number) {
            byte[] bytes = new byte[VALUE_BYTES / 4 * 3];
            new Random(number).nextBytes(bytes);
            return Base64.getEncoder().encodeToString(bytes);
        }
    }
}
