package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.access.Handles;
import io.clusterjar.internal.findings.Findings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TrafficAndWriteCountsTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .masters(3)
            .replicas(1)
            .recordRequests(true)
            .startStepped(1);
    private final ClusterNode master = cluster.masterOf("b");
    private final ClientView app = cluster.clientView("app");

    @AfterEach
    void close() {
        cluster.close();
    }

    private Socket connect() throws IOException {
        Socket socket = app.socket();
        socket.connect(new InetSocketAddress(master.host(), app.portOf(master)));
        return socket;
    }

    private void send(Socket socket, String... commands) throws IOException {
        socket.getOutputStream().write((String.join("\r\n", commands) + "\r\n").getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().flush();
        cluster.clock().advance(Duration.ofMillis(10));
    }

    private LinkTraffic link(Endpoint from, Endpoint to, Plane plane) {
        return cluster.traffic().stream()
                .filter(link -> link.from().equals(from.name()) && link.to().equals(to.name()) && link.plane() == plane)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldKeepCountsWhenConnectionsClose() throws IOException {
        ClusterNode replica = cluster.replicaOf("b");
        long replicated = link(master, replica, Plane.REPLICATION).delivered();
        for (int i = 0; i < 3; i++) {
            try (Socket socket = connect()) {
                send(socket, "SET b 1");
            }
        }
        cluster.clock().advance(Duration.ofMillis(10));

        assertThat(link(app, master, Plane.CLIENT)).hasToString("app > node-1 on CLIENT: 3 delivered, 0 blocked");
        assertThat(link(master, app, Plane.CLIENT).delivered()).isEqualTo(3);
        assertThat(link(master, replica, Plane.REPLICATION).delivered()).isGreaterThanOrEqualTo(replicated + 3);
    }

    @Test
    void shouldCountBlockedThenDeliveredWhenLinkIsHeldAndHealed() throws IOException {
        try (Socket socket = connect()) {
            Fault cut = cluster.network().partition(app, master, Cut.HOLD);
            send(socket, "PING");
            send(socket, "PING");
            assertThat(link(app, master, Plane.CLIENT).toString()).endsWith("0 delivered, 2 blocked");

            cut.close();
            cluster.clock().advance(Duration.ofMillis(10));

            assertThat(link(app, master, Plane.CLIENT).toString()).endsWith("2 delivered, 2 blocked");
        }
    }

    @Test
    void shouldCountOnlyWritesWhenClientSendsOtherCommands() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "SET b x", "GET b", "SETNX b y", "SET k moved", "INCR b", "LLEN b");
            assertThat(cluster.writeCounts()).hasToString("[app: 1 acknowledged, 1 refused, 0 unanswered]");

            send(socket, "MULTI", "SET b x", "INCR b", "SET b y", "EXEC", "EVAL \"redis.call('SET', 'b', 1)\" 1 b");
            assertThat(cluster.writeCounts()).hasToString("[app: 4 acknowledged, 2 refused, 0 unanswered]");

            send(socket, "CLIENT REPLY SKIP", "SET b z");
            assertThat(cluster.writeCounts()).hasToString("[app: 4 acknowledged, 2 refused, 1 unanswered]");

            cluster.reset();
            assertThat(cluster.writeCounts()).isEmpty();
            send(socket, "SET b x");
            assertThat(cluster.writeCounts()).hasToString("[app: 1 acknowledged, 0 refused, 0 unanswered]");
        }
    }

    @Test
    void shouldCountAsUnansweredWhenReplyHasNotArrived() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "SET b 1");
            Fault cut = cluster.network().partition(master, app, Cut.HOLD.oneWay());
            send(socket, "SET b 2", "MULTI", "SET b 3", "SET b 4", "EXEC");
            assertThat(cluster.writeCounts()).hasToString("[app: 1 acknowledged, 0 refused, 3 unanswered]");

            cut.close();
            cluster.clock().advance(Duration.ofMillis(10));
            assertThat(cluster.writeCounts()).hasToString("[app: 4 acknowledged, 0 refused, 0 unanswered]");

            cluster.when(RequestPattern.command("SET")).dropConnection(Moment.BEFORE_REPLY);
            send(socket, "SET b 5");
            assertThat(cluster.writeCounts()).hasToString("[app: 4 acknowledged, 0 refused, 1 unanswered]");
        }
    }

    @Test
    void shouldKeepCountingWhenRecordingOverflows() {
        String value = "v".repeat(200);
        for (int i = 0; i < 12_000; i++) {
            master.execute("SET", "b", value);
        }

        assertThat(Findings.of(Handles.deployment(cluster)).orElseThrow().evictedRequests())
                .isPositive();
        assertThat(cluster.writeCounts()).extracting(WriteCounts::acknowledged).containsExactly(12_000L);
    }

    @Test
    void shouldExplainWhenRequestsAreNotRecorded() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            assertThat(redis.recordsRequests()).isFalse();
            assertThatThrownBy(redis::writeCounts).hasMessageContainingAll("writeCounts()", "recordRequests(true)");
        }
    }
}
