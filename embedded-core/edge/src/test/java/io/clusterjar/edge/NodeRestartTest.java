package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class NodeRestartTest {
    @TempDir
    Path directory;

    private EdgeRedis edge;
    private Machine machine;
    private Server node;

    @BeforeEach
    void start() {
        // A machine that confirms its replies does not stop when its disk is full.
        edge = EdgeRedis.builder(directory)
                .confirmReplies(false)
                .config("appendfsync", "always")
                .start();
        machine = edge.machine();
        node = machine.nodes().get(0);
        edge.client().set("acknowledged", "1");
    }

    @AfterEach
    void close() {
        edge.close();
    }

    private void assertRestarts() {
        machine.deployment()
                .await()
                .until(
                        "the node has restarted",
                        () -> node.isRunning() && !node.managedNode().isLoading());
        assertThat(edge.client().incr("acknowledged")).isEqualTo(2);
        assertThat(machine.stopCause(node)).isEmpty();
    }

    private void awaitCause(String text) {
        machine.deployment()
                .await()
                .until(text, () -> machine.stopCause(node).orElse("").contains(text));
    }

    /** Makes the supervisor's test write fail, which an injected fault does not affect. */
    private Path blockProbe() throws IOException {
        return Files.createDirectory(directory.resolve("node-1/disk-probe.tmp"));
    }

    @Test
    @Tag("slow")
    void shouldRestartOnTheSamePortWhenTheDiskHasSpaceAgain() throws IOException {
        int port = edge.port();
        Path blocked = blockProbe();
        Fault full = machine.nodeHandles().get(0).disk().full();
        assertThatThrownBy(() -> node.execute("SET", "refused", "1")).hasMessageContaining("No space left");
        awaitCause("cannot write to");

        full.close();
        Files.delete(blocked);

        assertRestarts();
        try (Jedis jedis = new Jedis("127.0.0.1", port, 60_000)) {
            assertThat(jedis.get("acknowledged")).isEqualTo("2");
        }
    }

    @Test
    void shouldRestartWhenTheNodeFailsInternally() {
        machine.deployment().atSafepoint(() -> node.managedNode().host().fail(new AssertionError("a bug")));

        assertRestarts();
    }

    @Test
    @Tag("slow")
    void shouldKeepTryingWhenTheFilesCannotBeLoaded() throws IOException {
        Path blocked = blockProbe();
        machine.nodeHandles().get(0).stop();
        Path base = directory.resolve("node-1/appendonlydir/appendonly.aof.1.base.rdb");
        Path aside = Files.move(base, directory.resolve("aside"));
        Files.delete(blocked);
        awaitCause("appendonly.aof.1.base.rdb");

        Files.move(aside, base);

        assertRestarts();
    }

    @Test
    void shouldCloseWhenTheNodeIsStillDown() throws IOException {
        blockProbe();
        machine.nodeHandles().get(0).stop();
        awaitCause("cannot write to");

        edge.close();

        try (EdgeRedis again = EdgeRedis.builder(directory).start()) {
            assertThat(again.client().get("acknowledged")).isEqualTo("1");
        }
    }
}
