package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLOSE;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLUSTER_DOWN;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.DISCONNECTED;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_CONNECTION;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_SERVER;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.PONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Predixy;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** predixy while masters, replicas, seeds or sentinels are killed. */
class PredixyCrashTest extends ProxyScenario {
    @ParameterizedTest
    @CsvSource({"CLUSTER, 0", "CLUSTER, 1", "SENTINEL, 0", "SENTINEL, 1"})
    void shouldFailRequestsUntilTheRefreshAfterEachPromotion(Pool pool, int timeoutSeconds) {
        start(pool, "ServerTimeout " + timeoutSeconds);
        for (int failover = 0; failover < 2; failover++) {
            assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
            master = currentMaster();
            Fault crash = master.crash();
            advanceMs(1);

            assertThat(client.repeat(9, "SET {b}1 v")).containsOnly(CLOSE);
            assertThat(client.calls("SET {b}1 v", "PING")).containsExactly(NO_CONNECTION, PONG);
            awaitPromotion();
            advanceMs(3_000);
            assertThat(client.call("SET {b}1 v")).isEqualTo(OK);

            crash.close();
            for (int i = 0; i < 30; i++) {
                advanceMs(1_000);
                assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
            }
        }
    }

    @Test
    void shouldFailOnlyTheRequestsInFlightToTheLostMaster() {
        start(Pool.CLUSTER);
        client.call("SET {c}1 C");
        crashWithRequestsInFlight(client, "INCR {b}n", "GET {c}1", "PING", "GET {b}1", "MGET {b}1 {c}1");

        assertThat(client.replies(5)).containsExactly(CLOSE, "C", PONG, CLOSE, "[nil, C]");
    }

    @Test
    void shouldFailAllRequestsInFlightWhenThereIsOneGroup() {
        start(Pool.SENTINEL);
        crashWithRequestsInFlight(client, "INCR {b}n", "GET {c}1", "PING", "GET {b}1", "MGET {b}1 {c}1");

        assertThat(client.replies(5)).containsExactly(CLOSE, CLOSE, PONG, CLOSE, CLOSE);
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, BLPOP {b}list 0", "SENTINEL, BLPOP {b}list 0", "CLUSTER, BRPOPLPUSH {b}list {b}to 0"})
    void shouldDisconnectABlockedClientUnlessTheServerCountsAsFailed(Pool pool, String request) {
        start(pool);
        ProxyClient blocked = waitingIn(request).send("PING");
        master.crash();

        assertThat(blocked.replies(2)).containsExactly(CLOSE, DISCONNECTED);
        assertThat(connect().send(request, "PING").replies(2)).containsExactly(CLOSE, DISCONNECTED);
        assertThat(client.repeat(10, "GET {b}1")).endsWith(NO_CONNECTION);
        assertThat(client.calls(request, "PING")).containsExactly(NO_CONNECTION, PONG);
    }

    @ParameterizedTest
    @EnumSource
    void shouldDisconnectSubscribers(Pool pool) {
        start(pool);
        ProxyClient subscriber = subscriber();
        crashWithRequestsInFlight(client, "SUBSCRIBE {b}news");

        assertThat(subscriber.reply()).isEqualTo(DISCONNECTED);
        assertThat(client.replies(2)).containsExactly(CLOSE, DISCONNECTED);
        assertThat(connect().send("SUBSCRIBE {b}news").replies(2)).containsExactly(CLOSE, DISCONNECTED);
    }

    @Test
    void shouldDisconnectClientsInATransaction() {
        start(Pool.SENTINEL);
        ProxyClient idle = connect();
        assertThat(idle.call("MULTI")).isEqualTo(OK);
        crashWithRequestsInFlight(client, "MULTI", "SET k v", "EXEC");

        assertThat(idle.reply()).isEqualTo(DISCONNECTED);
        assertThat(client.replies(4)).containsExactly(CLOSE, CLOSE, CLOSE, DISCONNECTED);
        assertThat(connect().send("WATCH k").replies(2)).containsExactly(CLOSE, DISCONNECTED);
        assertThat(connect().send("MULTI").replies(2)).containsExactly(CLOSE, DISCONNECTED);
    }

    @Test
    void shouldKeepTheCountOfFailuresUntilAReset() {
        start(cluster().replicas(0).startStepped(1), predixy("RefreshInterval 100"));
        assertThat(client.call("GET {b}1")).isEqualTo("nil");
        assertThat(sixReadsDuringACrash()).containsOnly(CLOSE);
        assertThat(sixReadsDuringACrash())
                .containsExactly(CLOSE, CLOSE, NO_CONNECTION, NO_CONNECTION, NO_CONNECTION, NO_CONNECTION);
        assertThat(sixReadsDuringACrash()).containsOnly(CLOSE);

        deployment.reset();
        advanceMs(100);

        assertThat(sixReadsDuringACrash()).containsOnly(CLOSE);
    }

    private List<String> sixReadsDuringACrash() {
        Fault crash = master.crash();
        advanceMs(1);
        List<String> replies = client.repeat(6, "GET {b}1");
        crash.close();
        advanceMs(4_000);
        assertThat(client.call("GET {b}1")).isEqualTo("nil");
        return replies;
    }

    /** The shared connection is still open, so no reconnect shows that the server is alive. */
    @Test
    void shouldRecoverWhenOnlyDedicatedConnectionsHaveFailed() {
        start(Pool.SENTINEL, "ServerFailureLimit 1");
        assertThat(client.call("SET k v")).isEqualTo(OK);
        ProxyClient subscriber = subscriber();
        master.execute("CLIENT", "KILL", "TYPE", "pubsub");

        assertThat(subscriber.reply()).isEqualTo(DISCONNECTED);
        assertThat(client.call("SET k v")).isEqualTo(NO_CONNECTION);
        advanceMs(1_100);
        assertThat(client.call("SET k v")).isEqualTo(OK);
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, 50", "CLUSTER, 0", "SENTINEL, 50", "SENTINEL, 0"})
    void shouldReadFromTheMasterOnlyIfItMayOnceTheReplicaHasFailed(Pool pool, int masterPriority) {
        start(
                pool,
                "StaticSlaveReadPriority 60",
                "DynamicSlaveReadPriority 60",
                "MasterReadPriority " + masterPriority);
        assertThat(client.call("GET {b}1")).isEqualTo("nil");
        Fault crash = deployment.replicasOf(master).get(0).crash();
        advanceMs(1);

        assertThat(client.repeat(9, "GET {b}1")).containsOnly(CLOSE);
        assertThat(client.calls("GET {b}1", "SET {b}2 v"))
                .containsExactly(masterPriority > 0 ? "nil" : NO_CONNECTION, OK);
        crash.close();
        advanceMs(1_100);
        assertThat(client.call("GET {b}1")).isEqualTo("nil");
    }

    @ParameterizedTest
    @EnumSource
    void shouldStartWhileOneSeedIsDown(Pool pool) {
        RedisDeployment started = deploy(pool, 1);
        (started instanceof EmbeddedSentinel sentinel
                        ? sentinel.sentinel(0)
                        : started.replicas().get(0))
                .crash();
        start(started, predixy());

        assertThat(client.calls("SET {a}1 v", "SET {b}1 v", "SET {c}1 v")).containsOnly(OK);
    }

    @Test
    void shouldPassOnRedirectsUntilTheOnlySeedHasReturnedAndIsQueried() {
        EmbeddedCluster cluster =
                cluster().replicas(0).nodeTimeout(Duration.ofSeconds(60)).startStepped(1);
        deployment = cluster;
        ClusterNode seed = cluster.node(0);
        Fault crash = seed.crash();
        proxy = cluster.proxy(Predixy.config("ClusterServerPool {\nRefreshInterval 10\nServers {\n+ seed:7000\n}\n}")
                .port(0));
        client = connect();

        assertThat(client.repeat(12, "SET {a}1 v"))
                .containsOnly(CLOSE, NO_CONNECTION)
                .startsWith(CLOSE)
                .endsWith(NO_CONNECTION);
        crash.close();
        advanceMs(3_000);
        assertThat(client.call("SET {a}1 v"))
                .isEqualTo("-MOVED 15495 " + cluster.masterOf("a").address());
        advanceMs(10_000);
        assertThat(client.call("SET {a}1 v")).isEqualTo(OK);
    }

    @Test
    void shouldNeedASentinelOnlyAtTheStart() {
        EmbeddedSentinel sentinel = sentinel().sentinels(1).quorum(1).startStepped(1);
        deployment = sentinel;
        Fault crash = sentinel.sentinel(0).crash();
        proxy = sentinel.proxy(predixy());
        advanceMs(1_500);
        client = connect();

        assertThat(client.call("SET k v")).isEqualTo(NO_SERVER);
        crash.close();
        advanceMs(2_000);
        assertThat(client.call("SET k v")).isEqualTo(OK);
        sentinel.sentinel(0).crash();
        advanceMs(20_000);
        assertThat(client.call("SET k v")).isEqualTo(OK);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheClientWhileAllNodesAreDown(Pool pool) {
        start(pool);
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
        deployment.nodes().forEach(ServerNode::crash);
        advanceMs(1);

        assertThat(client.repeat(9, "SET {b}1 v")).containsOnly(CLOSE);
        assertThat(client.calls("SET {b}1 v", "PING")).containsExactly(NO_CONNECTION, PONG);
        deployment.nodes().forEach(ServerNode::restart);
        advanceMs(1_100);
        assertThat(client.call("SET {b}1 v")).isEqualTo(pool == Pool.CLUSTER ? CLUSTER_DOWN : OK);
        advanceMs(2_000);
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
    }

    private void crashWithRequestsInFlight(ProxyClient sender, String... requests) {
        master.pause();
        sender.send(requests);
        advanceMs(10);
        master.crash();
    }
}
