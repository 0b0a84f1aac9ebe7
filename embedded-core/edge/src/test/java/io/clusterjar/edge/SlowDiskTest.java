package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.*;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single machine whose fsyncs take long. */
@Tag("slow")
class SlowDiskTest {
    @TempDir
    Path directory;

    private static void await(EdgeRedis edge, String description, BooleanSupplier condition) {
        edge.machine().deployment().await().until(description, condition);
    }

    @Test
    void shouldNotBeReadyWhileAnFsyncHangs() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            try (Fault _ = edge.machine().nodeHandles().getFirst().disk().slow(Duration.ofSeconds(8))) {
                assertThatThrownBy(() -> edge.client()
                                .withTimeout(Duration.ofMillis(100))
                                .set("a", "1"))
                        .isInstanceOf(UnconfirmedWriteException.class);

                await(edge, "the machine is not ready", () -> !edge.health().isReady());
                assertThat(edge.health().reasonCodes()).contains("DISK_FAILING");
            }
            await(edge, "the machine is ready", () -> edge.health().isReady());
        }
    }

    /** The first fsync of the rewrite lasts for as long as the fault, so a read that waited for it would time out. */
    @Test
    void shouldServeReadsWhileARewriteWaitsForAnFsync() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            EdgeClient client = edge.client().withTimeout(Duration.ofSeconds(4));
            client.set("a", "1");
            try (Fault _ = edge.machine().nodeHandles().getFirst().disk().slow(Duration.ofSeconds(8))) {
                client.execute("BGREWRITEAOF");

                assertThat(client.get("a")).isEqualTo("1");
                assertThat((String) client.execute("INFO", "persistence")).contains("aof_rewrite_in_progress:1");
            }
        }
    }
}
