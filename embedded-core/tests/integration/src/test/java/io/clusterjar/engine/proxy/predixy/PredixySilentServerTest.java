package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLOSE;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLUSTER_DOWN;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.DISCONNECTED;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_REPLY;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** predixy while a server is paused, isolated or without power. */
class PredixySilentServerTest extends ProxyScenario {
    private static final Duration OUTAGE = Duration.ofSeconds(12);

    enum Silence {
        PAUSE,
        ISOLATION,
        POWER_LOSS;

        Fault inject(ClusterNode node) {
            return switch (this) {
                case PAUSE -> node.pause();
                case ISOLATION -> node.deployment().network().isolate(node);
                case POWER_LOSS -> node.crash(CrashMode.POWER_LOSS);
            };
        }
    }

    /** After the isolation of a cluster node, the reply depends on timing. */
    @ParameterizedTest
    @CsvSource({
        "CLUSTER, PAUSE, +OK",
        "SENTINEL, PAUSE, +OK",
        "SENTINEL, ISOLATION, +OK",
        "CLUSTER, POWER_LOSS, " + CLOSE,
        "SENTINEL, POWER_LOSS, " + CLOSE
    })
    void shouldKeepARequestOnTheOldMasterWhenThereIsNoTimeout(Pool pool, Silence silence, String reply) {
        Fault fault = startAndSilence(pool, silence);

        assertThat(client.send("SET {b}1 v").replyWithin(OUTAGE)).isEqualTo(NO_REPLY);
        assertThat(connect().call("SET {b}2 v")).isEqualTo(OK);
        fault.close();
        assertThat(client.reply()).isEqualTo(reply);
    }

    @ParameterizedTest
    @EnumSource
    void shouldTimeOutEveryRequestToAPausedMaster(Pool pool) {
        startAndSilence(pool, Silence.PAUSE, "ServerTimeout 1");

        assertThat(client.send("SET {b}1 v").replyWithin(Duration.ofMillis(990)))
                .isEqualTo(NO_REPLY);
        assertThat(client.reply()).isEqualTo(CLOSE);
        assertThat(client.repeat(12, "SET {b}1 v"))
                .startsWith(CLOSE)
                .endsWith(OK)
                .containsOnly(CLOSE, OK);
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, ISOLATION", "CLUSTER, POWER_LOSS", "SENTINEL, ISOLATION", "SENTINEL, POWER_LOSS"})
    void shouldNotTimeOutWhileItConnects(Pool pool, Silence silence) {
        Fault fault = startAndSilence(pool, silence, "ServerTimeout 1");
        assertThat(client.call("SET {b}1 v")).isEqualTo(CLOSE);
        ProxyClient other = waitingIn("GET {b}1");

        assertThat(client.send("SET {b}1 v").replyWithin(OUTAGE)).isEqualTo(NO_REPLY);
        assertThat(connect().call("SET {b}2 v")).isEqualTo(OK);
        fault.close();
        assertThat(List.of(client.reply(), other.reply())).containsOnly(CLOSE);
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailTheRequestsWhenTheConnectTimesOut(Pool pool) {
        startAndSilence(pool, Silence.ISOLATION, "ServerTimeout 1");
        assertThat(client.call("SET {b}1 v")).isEqualTo(CLOSE);

        assertThat(client.send("SET {b}1 v").replyWithin(Duration.ofSeconds(120)))
                .isEqualTo(NO_REPLY);
        assertThat(client.replyWithin(Duration.ofSeconds(15))).isEqualTo(CLOSE);
    }

    @Test
    void shouldFailARequestThatHasWaitedForTheConnectAlthoughItExecutes() {
        start(Pool.SENTINEL, "ServerTimeout 1");
        assertThat(client.call("SET k old")).isEqualTo(OK);
        Fault cut = deployment.network().partition(proxy, master);
        assertThat(client.call("GET k")).isEqualTo(CLOSE);
        assertThat(client.send("SET k late").replyWithin(Duration.ofSeconds(2))).isEqualTo(NO_REPLY);

        cut.close();

        assertThat(client.reply()).isEqualTo(CLOSE);
        assertThat(client.call("GET k")).isEqualTo("late");
    }

    @Test
    void shouldKeepReadsOnAnIsolatedReplica() {
        start(Pool.SENTINEL, "ServerTimeout 1", "DynamicSlaveReadPriority 60");
        assertThat(client.call("GET k")).isEqualTo("nil");
        deployment.network().isolate(deployment.replicasOf(master).get(0));

        assertThat(client.call("GET k")).isEqualTo(CLOSE);
        assertThat(client.send("GET k").replyWithin(Duration.ofSeconds(16))).isEqualTo(NO_REPLY);
    }

    @Test
    void shouldKeepBlockedClientsAndSubscribersOnAPausedClusterNode() {
        start(Pool.CLUSTER, "ServerTimeout 1");
        ProxyClient blocked = waitingIn("BLPOP {b}list 0");
        ProxyClient subscriber = subscriber();
        Fault pause = master.pause();

        assertThat(blocked.replyWithin(OUTAGE)).isEqualTo(NO_REPLY);
        client.call("PUBLISH {b}news during");
        pause.close();
        assertThat(blocked.reply()).startsWith("-UNBLOCKED force unblock from blocking operation");
        client.call("PUBLISH {b}news after");
        assertThat(subscriber.replies(2)).containsExactly("[message, {b}news, during]", "[message, {b}news, after]");
    }

    @Test
    void shouldKeepBlockedClientsAndSubscribersOnAnIsolatedClusterNode() {
        start(Pool.CLUSTER, "ServerTimeout 1");
        ProxyClient blocked = waitingIn("BLPOP {b}list 0");
        ProxyClient subscriber = subscriber();
        Fault isolation = deployment.network().isolate(master);

        assertThat(blocked.replyWithin(OUTAGE)).isEqualTo(NO_REPLY);
        isolation.close();
        assertThat(blocked.replyWithin(Duration.ofSeconds(10))).isEqualTo(CLUSTER_DOWN);
        deployment.await().converged();
        client.call("PUBLISH {b}news after");
        assertThat(subscriber.reply()).isEqualTo("[message, {b}news, after]");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepATransactionOnTheOldMaster(Silence silence) {
        start(Pool.SENTINEL, "ServerTimeout 1");
        assertThat(client.calls("MULTI", "SET k v")).containsExactly(OK, "+QUEUED");
        Fault fault = silence.inject(master);

        assertThat(client.send("EXEC").replyWithin(OUTAGE)).isEqualTo(NO_REPLY);
        fault.close();
        assertThat(client.replies(2))
                .isEqualTo(silence == Silence.POWER_LOSS ? List.of(CLOSE, DISCONNECTED) : List.of("[+OK]", NO_REPLY));
    }

    @Test
    void shouldDisconnectABlockedClientWhenTheSentinelsDemoteThePausedMaster() {
        start(Pool.SENTINEL, "ServerTimeout 1");
        ProxyClient blocked = waitingIn("BLPOP list 0");
        ProxyClient subscriber = subscriber();
        Fault pause = master.pause();

        assertThat(blocked.replyWithin(OUTAGE)).isEqualTo(NO_REPLY);
        pause.close();
        assertThat(client.call("PUBLISH {b}news lost")).isEqualTo(":0");
        assertThat(subscriber.reply()).isEqualTo(NO_REPLY);
        assertThat(List.of(blocked.replyWithin(Duration.ofSeconds(15)), blocked.reply()))
                .containsExactly(CLOSE, DISCONNECTED);
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, reset", "CLUSTER, healAll", "SENTINEL, reset", "SENTINEL, healAll"})
    void shouldNotDelayTheDeploymentWhileARequestHangs(Pool pool, String operation) {
        startAndSilence(pool, Silence.ISOLATION, "ServerTimeout 1");
        assertThat(client.call("SET {b}1 v")).isEqualTo(CLOSE);
        client.send("SET {b}late v");
        Instant start = deployment.clock().now();

        awaitPromotion();
        if (operation.equals("reset")) {
            deployment.reset();
        } else {
            deployment.healAll();
        }
        deployment.await().converged();

        assertThat(Duration.between(start, deployment.clock().now())).isLessThan(Duration.ofSeconds(45));
        assertThat(client.reply()).isEqualTo(CLOSE);
        assertThat(client.calls("SET {b}1 v", "GET {b}late")).containsExactly(OK, "nil");
    }

    private Fault startAndSilence(Pool pool, Silence silence, String... directives) {
        start(pool, directives);
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
        return silence.inject(master);
    }
}
