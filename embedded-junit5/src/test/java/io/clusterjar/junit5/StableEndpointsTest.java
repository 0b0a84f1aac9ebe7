package io.clusterjar.junit5;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EngineLimitException;
import io.clusterjar.Fault;
import io.clusterjar.NodeEngine;
import io.clusterjar.StableEndpoint;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Stable endpoints on real sockets. The clock is frozen, so only the tests let the lag pass. */
@SuppressWarnings("try") // faults are scopes
class StableEndpointsTest {
    private static final Duration LAG = Duration.ofSeconds(5);
    private static final Duration DETECTION = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(200);

    private static EmbeddedRedisBuilder managed() {
        return EmbeddedRedis.builder().replicas(2).stableEndpoints(LAG).managedFailover(DETECTION);
    }

    private static EmbeddedRedis frozen(EmbeddedRedisBuilder builder) {
        EmbeddedRedis redis = builder.start();
        redis.clock().freeze();
        return redis;
    }

    private static Jedis connect(String address) {
        return new Jedis(
                HostAndPort.from(address).getHost(), HostAndPort.from(address).getPort(), 30_000);
    }

    /** Returns the port of the node that a new connection reaches. */
    private static int reached(String address) {
        try (Jedis jedis = connect(address)) {
            return Integer.parseInt(jedis.configGet("port").get("port"));
        }
    }

    private static List<Integer> reached(StableEndpoint endpoint, int connections) {
        return Stream.generate(() -> reached(endpoint.address()))
                .limit(connections)
                .toList();
    }

    private static void open(StableEndpoint endpoint, int timeoutMs) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), timeoutMs);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldMoveOnlyNewConnectionsWhenTheLagHasPassed(int loops) {
        try (EmbeddedRedis redis = frozen(managed().eventLoops(loops));
                Jedis old = connect(redis.primaryEndpoint().address())) {
            old.set("k", "v");

            ClusterNode promoted = redis.failover(redis.node(2));
            redis.clock().advance(LAG.minusMillis(1));
            assertThat(reached(redis.primaryEndpoint(), 1))
                    .containsExactly(redis.node(0).port());
            redis.clock().advance(Duration.ofMillis(1));

            assertThat(reached(redis.primaryEndpoint(), 1)).containsExactly(promoted.port());
            assertThat(promoted.execute("GET", "k")).isEqualTo("v");
            assertThatThrownBy(() -> old.set("k", "w")).hasMessageStartingWith("READONLY");
            assertThat(redis.initialMaster()).isSameAs(redis.node(0));
            assertThat(redis.recentEvents()).anyMatch(line -> line.endsWith("primary-endpoint points to node-3"));
        }
    }

    @Test
    void shouldSpreadReadersAndFallBackWhenReplicasStop() {
        try (EmbeddedRedis redis = frozen(managed())) {
            StableEndpoint reader = redis.readerEndpoint();
            int second = redis.node(1).port();
            int third = redis.node(2).port();
            assertThat(reached(reader, 4)).containsExactly(second, third, second, third);

            redis.node(1).crash();
            assertThatThrownBy(() -> reached(reader, 1)).isInstanceOf(JedisConnectionException.class);
            assertThat(reached(reader, 1)).containsExactly(third);
            redis.clock().advance(LAG);
            assertThat(reached(reader, 2)).containsExactly(third, third);

            redis.node(2).stop();
            redis.clock().advance(LAG);
            assertThat(reached(reader, 1)).containsExactly(redis.node(0).port());

            redis.healAll();
            redis.await()
                    .fastForward()
                    .until("both are back", () -> reader.nodes().size() == 2);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldRefuseOrDropConnectionsWhenTheMasterWould() throws IOException {
        try (EmbeddedRedis redis = frozen(managed())) {
            StableEndpoint primary = redis.primaryEndpoint();
            ClusterNode master = redis.node(0);
            try (Fault crash = master.crash()) {
                assertThatThrownBy(() -> open(primary, 60_000)).isInstanceOf(ConnectException.class);
            }
            try (Fault outage = master.crash(CrashMode.POWER_LOSS)) {
                assertThatThrownBy(() -> open(primary, 100)).isInstanceOf(SocketTimeoutException.class);
            }
            try (Fault cut = redis.network().isolate(master)) {
                assertThatThrownBy(() -> open(primary, 100)).isInstanceOf(SocketTimeoutException.class);
            }
            try (Fault cut = redis.network().isolate(master, Cut.RESET)) {
                assertThatThrownBy(() -> reached(primary, 1)).isInstanceOf(JedisConnectionException.class);
            }
            try (Fault pause = master.pause()) {
                open(primary, 60_000);
            }
            assertThat(reached(primary, 1)).containsExactly(master.port());

            redis.close();
            assertThatThrownBy(() -> open(primary, 60_000)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void shouldApplyFaultsOfTheViewWhenConnectedThroughIt() {
        try (EmbeddedRedis redis = frozen(managed())) {
            ClientView z1 = redis.clientView("z1");
            String inView = redis.primaryEndpoint().addressIn(z1);
            redis.network().partition(z1, redis.node(0), Cut.RESET);
            redis.when(command("GET")).answerError("LOADING injected");

            assertThatThrownBy(() -> reached(inView)).isInstanceOf(JedisConnectionException.class);
            try (Jedis jedis = connect(redis.primaryEndpoint().address())) {
                assertThatThrownBy(() -> jedis.get("k")).hasMessage("LOADING injected");
            }
            ClusterNode promoted = redis.failover();
            redis.clock().advance(LAG);
            assertThat(reached(inView)).isEqualTo(promoted.port());
        }
    }

    @Test
    void shouldRestoreEndpointsAndCancelChangesWhenReset() {
        try (EmbeddedRedis redis = frozen(managed())) {
            redis.failover(redis.node(1));
            redis.clock().advance(LAG);
            redis.await().fastForward().converged();
            try (Jedis ofPromoted = connect(redis.failover(redis.node(2)).address())) {
                ofPromoted.ping();
                redis.node(0).crash();

                redis.reset();

                assertThatThrownBy(ofPromoted::ping).isInstanceOf(JedisConnectionException.class);
            }
            assertThat(reached(redis.primaryEndpoint(), 1))
                    .containsExactly(redis.node(0).port());
            redis.clock().advance(DETECTION.plus(LAG));
            assertThat(redis.primaryEndpoint().nodes()).containsExactly(redis.node(0));
            assertThat(redis.readerEndpoint().nodes()).containsExactly(redis.node(1), redis.node(2));
        }
    }

    @Test
    void shouldWaitForASlowReplicaWhenTheClockRuns() {
        try (EmbeddedRedis redis = managed().eventLoops(3).start()) {
            redis.network().link(redis.node(0), redis.node(1)).latency(Duration.ofMillis(50));
            redis.node(0).execute("SET", "k", "v");

            assertThat(redis.failover(redis.node(1)).execute("GET", "k")).isEqualTo("v");
        }
    }

    @Test
    void shouldLeadToThePromotedMasterWhenADirectoryIsReopened(@TempDir Path directory) {
        try (EmbeddedRedis redis = managed().directory(directory).start()) {
            redis.node(0).crash();
            redis.await().fastForward().masterOf("k").is(redis.node(1)).execute("SET", "k", "v");
        }
        try (EmbeddedRedis redis = managed().directory(directory).start();
                Jedis jedis = connect(redis.primaryEndpoint().address())) {
            assertThat(redis.primaryEndpoint().nodes()).containsExactly(redis.node(1));
            assertThat(jedis.get("k")).isEqualTo("v");
        }
    }

    @Test
    void shouldFollowTheMasterWhenItRestartsAtANewAddress() {
        try (EmbeddedRedis redis = frozen(managed())) {
            ClusterNode master = redis.node(0);
            master.restartAtNewAddress(redis.node(1));
            assertThat(redis.primaryEndpoint().nodes()).containsExactly(redis.node(1));

            redis.clock().advance(LAG);

            assertThat(reached(redis.primaryEndpoint(), 1)).containsExactly(master.port());
            redis.await().fastForward().converged();
            assertThat(redis.replicasOf(master)).hasSize(2);
            redis.reset();
            assertThat(reached(redis.primaryEndpoint(), 1)).containsExactly(master.port());
        }
    }

    @Test
    void shouldFollowTheTestsOwnPromotionWhenFailoverIsNotManaged() {
        try (EmbeddedRedis redis = frozen(EmbeddedRedis.builder().replicas(1).stableEndpoints(Duration.ZERO))) {
            redis.node(0).crash();
            redis.node(1).execute("REPLICAOF", "NO", "ONE");
            redis.clock().advance(POLL);

            assertThat(reached(redis.primaryEndpoint(), 1))
                    .containsExactly(redis.node(1).port());
            assertThatThrownBy(redis::failover).hasMessageContaining("call managedFailover(..)");
        }
    }

    @Test
    void shouldLeadToAvailableNodesWhenTheDeploymentIsACluster() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().stableEndpoints(LAG).start()) {
            StableEndpoint endpoint = cluster.configurationEndpoint();
            assertThat(reached(endpoint, 3))
                    .isEqualTo(cluster.nodes().stream().map(ClusterNode::port).toList());

            cluster.node(0).crash();
            ClusterNode added = cluster.addReplica(cluster.node(1));
            cluster.clock().advance(LAG.plus(POLL));

            assertThat(reached(endpoint, 3))
                    .containsExactly(cluster.node(1).port(), cluster.node(2).port(), added.port());
        }
    }

    @Test
    void shouldNameTheCauseWhenOptionsAreInvalid() {
        assertThatThrownBy(() -> managed().stableEndpoints(Duration.ofSeconds(-1)))
                .hasMessage("lag=-1s must not be negative");
        assertThatThrownBy(() -> managed().masters(2).spec()).hasMessageContaining("requires one master");
        assertThatThrownBy(() -> managed().replicas(0).spec()).hasMessageContaining("requires a replica");
        assertThatThrownBy(() -> managed().engine(NodeEngine.PROCESS).start()).isInstanceOf(EngineLimitException.class);
        assertThat(managed().spec())
                .isNotEqualTo(managed().stableEndpoints(POLL).spec());
        try (EmbeddedRedis plain = EmbeddedRedis.builder().startStepped(1)) {
            assertThatThrownBy(plain::readerEndpoint).hasMessageContaining("call stableEndpoints(..)");
        }
    }
}
