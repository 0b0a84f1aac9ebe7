package io.clusterjar.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeState;
import io.clusterjar.testing.ClientScript;
import io.clusterjar.testing.RespClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code SHUTDOWN}, which waits for replicas to catch up. */
class ShutdownTest {
    private static RespClient client(ClusterNode node) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), node.port()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHUTDOWN SAVE", "SHUTDOWN SAVE FORCE"})
    void shouldSaveAndExit(String request) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = client(redis.node(0))) {
            client.call("SET", "k", "v");
            client.send(encode(request.split(" ")));
            redis.await().node(redis.node(0)).isDown();
            redis.node(0).restart();
            assertThat(redis.node(0).execute("GET", "k")).isEqualTo("v");
        }
    }

    @Tag("slow")
    @Test
    void shouldWaitForReplicasUnlessAborted() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                RespClient client = client(redis.node(0));
                RespClient other = client(redis.node(0))) {
            redis.await().replicated();
            redis.node(1).pause();
            other.call("SET", "k", "v");
            client.send("SHUTDOWN".getBytes(), "NOSAVE".getBytes());
            redis.await()
                    .until("it begins", () -> !other.call("SHUTDOWN", "ABORT").startsWith("-"));
            assertThat(new String(client.read())).isEqualTo("-ERR Errors trying to SHUTDOWN. Check logs.\r\n");
            assertThat(other.call("SET", "k", "w")).isEqualTo("+OK\r\n");
            client.send("SHUTDOWN".getBytes());
            redis.node(1).resume();
            redis.await().node(redis.node(0)).isDown();
            assertThat(redis.node(1).execute("GET", "k")).isEqualTo("w");
        }
    }

    @Test
    void shouldFailAPendingShutdownWhenReset() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .replicas(1)
                        .config("shutdown-timeout", "600")
                        .start();
                RespClient client = client(redis.node(0))) {
            redis.await().replicated();
            redis.node(1).pause();
            client.call("SET", "k", "v");
            client.send("SHUTDOWN".getBytes());
            redis.await()
                    .until(
                            "it waits",
                            () -> String.valueOf(redis.node(0).execute("INFO", "clients"))
                                    .contains("blocked_clients:1"));
            redis.reset();
            assertThat(new String(client.read())).isEqualTo("-ERR Errors trying to SHUTDOWN. Check logs.\r\n");
            assertThat(String.valueOf(redis.node(0).execute("INFO", "clients"))).contains("blocked_clients:0");
        }
    }

    @Test
    void shouldReplicateTheLastWriteBeforeExiting() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                Socket client = new Socket(
                        InetAddress.getLoopbackAddress(), redis.node(0).port())) {
            redis.await().replicated();
            client.getOutputStream().write("SET k v\r\nSHUTDOWN NOW NOSAVE\r\n".getBytes());
            redis.await().until("it has come", () -> "v".equals(redis.node(1).execute("GET", "k")));
            redis.await().node(redis.node(0)).isDown();
        }
    }

    @Test
    void shouldExitOnEveryLoopWhileTheClockIsFrozen() throws IOException {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).eventLoops(2).start()) {
            cluster.clock().freeze();
            for (int index : new int[] {1, 0, 2}) {
                ClusterNode node = cluster.node(index);
                try (RespClient client = client(node)) {
                    client.send(index == 1 ? encode("SHUTDOWN", "NOSAVE") : encode("DEBUG", "SEGFAULT"));
                    // No other event wakes an event loop meanwhile.
                    assertThatThrownBy(client::read).hasRootCauseInstanceOf(EOFException.class);
                }
            }
        }
    }

    @Test
    void shouldExitWithAFullDiskOnlyWhenForced() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient client = redis.client()) {
            client.execute("SET", "k", "v");
            redis.initialMaster().disk().full();
            assertThatThrownBy(() -> client.execute("SHUTDOWN", "SAVE"))
                    .hasMessageContaining("Errors trying to SHUTDOWN");
            assertThatThrownBy(() -> client.execute("SHUTDOWN", "SAVE", "FORCE"))
                    .hasMessageNotContaining("Errors trying to SHUTDOWN");
            assertThat(redis.initialMaster().state()).isEqualTo(NodeState.DOWN);
        }
    }

    private static byte[][] encode(String... args) {
        return Stream.of(args).map(String::getBytes).toArray(byte[][]::new);
    }

    @Test
    void shouldRejectInvalidOptions() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            assertThat(ClientScript.of(
                            redis.port(),
                            "a shutdown abort; a shutdown save nosave; a shutdown abort now; a shutdown x"))
                    .containsExactly(
                            "a shutdown abort -> a: -ERR No shutdown in progress.\\r\\n",
                            "a shutdown save nosave -> a: -ERR syntax error\\r\\n",
                            "a shutdown abort now -> a: -ERR syntax error\\r\\n",
                            "a shutdown x -> a: -ERR syntax error\\r\\n");
        }
    }
}
