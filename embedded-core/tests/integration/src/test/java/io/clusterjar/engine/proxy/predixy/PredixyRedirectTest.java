package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLOSE;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.DISCONNECTED;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_CONNECTION;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.PONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LocalClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** predixy during planned failovers and slot migrations. */
class PredixyRedirectTest extends ProxyScenario {
    @Test
    void shouldHideAManualFailoverFromWritersAndSubscribers() {
        start(Pool.CLUSTER);
        ProxyClient subscriber = subscriber();
        ProxyClient blocked = waitingIn("BLPOP {b}list 0");
        deployment.replicasOf(master).get(0).execute("CLUSTER", "FAILOVER");

        assertWritesSucceed(100, 20);
        assertThat(master.isMaster()).isFalse();
        client.call("PUBLISH {b}news after");
        assertThat(subscriber.reply()).isEqualTo("[message, {b}news, after]");
        assertThat(blocked.reply()).startsWith("-UNBLOCKED");
        assertThat(blocked.call("PING")).isEqualTo(PONG);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP {b}list 1", "BRPOP {b}list 1", "BRPOPLPUSH {b}list {b}to 1"})
    void shouldPassOnMovedForABlockingCommandUntilTheNextRefresh(String request) {
        ClusterNode promoted = startAndFailOver();

        assertThat(client.calls(request, "SET {b}1 v", request)).containsExactly(moved(promoted), OK, moved(promoted));
        assertThat(connect().call(request)).isEqualTo(moved(promoted));
        advanceMs(30_000);
        assertThat(client.call(request)).isEqualTo("nil");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP {b}list 1", "BRPOP {b}list 1", "BRPOPLPUSH {b}list {b}list 1"})
    void shouldPassOnAskForABlockingCommand(String request) {
        start(Pool.CLUSTER);
        assertThat(client.call("RPUSH {b}list job")).isEqualTo(":1");
        ClusterNode target = ((EmbeddedCluster) deployment).masterOf("a");
        beginMigration(target, "{b}list");

        assertThat(client.calls(request, "LPOP {b}list")).containsExactly("-ASK 3300 " + target.address(), "job");
    }

    @Test
    void shouldNotRefreshAfterMoved() {
        startAndFailOver();
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
        advanceMs(500);
        master.crash();
        advanceMs(1);

        assertThat(client.repeat(9, "SET {b}1 v")).containsOnly(CLOSE);
        assertThat(client.call("SET {b}1 v")).isEqualTo(NO_CONNECTION);
        advanceMs(30_000);
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
    }

    @Test
    void shouldDisconnectStatefulClientsWhenTheSentinelsDemoteTheMaster() {
        start(Pool.SENTINEL);
        ProxyClient subscriber = subscriber();
        ProxyClient blocked = waitingIn("BLPOP list 0");
        ProxyClient inTransaction = connect();
        assertThat(inTransaction.call("MULTI")).isEqualTo(OK);
        ((EmbeddedSentinel) deployment).sentinel(0).execute("SENTINEL", "FAILOVER", "mymaster");

        assertWritesSucceed(50, 100);
        assertThat(client.call("SET late v")).isEqualTo(OK);
        assertThat(currentMaster()).isNotEqualTo(master);
        assertThat(currentMaster().execute("GET", "late")).isEqualTo("v");
        assertWritesSucceed(100, 100);
        assertThat(blocked.replies(2)).containsExactly(CLOSE, DISCONNECTED);
        assertThat(List.of(subscriber.reply(), inTransaction.reply())).containsOnly(DISCONNECTED);
    }

    @Test
    void shouldFollowAMigrationToAKnownMaster() {
        start(Pool.CLUSTER, "RefreshInterval 30");
        assertThat(client.call("MSET {b}1 A {b}2 B")).isEqualTo(OK);
        assertThat(client.calls("SADD {b}s x", "SADD {b}t y")).containsOnly(":1");
        ProxyClient subscriber = subscriber();
        ProxyClient blocked = waitingIn("BLPOP {b}list 0");
        ClusterNode target = ((EmbeddedCluster) deployment).masterOf("a");

        beginMigration(target, "{b}1", "{b}s");
        assertThat(client.calls("MSET {b}1 C {b}2 D", "MGET {b}1 {b}2", "SUNION {b}s {b}t"))
                .containsExactly(OK, "[C, D]", "-TRYAGAIN Multiple keys request during rehashing of slot");
        endMigration(target, "{b}2", "{b}t");

        assertThat(blocked.reply()).isEqualTo(moved(target));
        assertThat(blocked.call("MGET {b}1 {b}2")).isEqualTo("[C, D]");
        client.call("PUBLISH {b}news after");
        assertThat(subscriber.reply()).isEqualTo("[message, {b}news, after]");

        master.crash();
        assertThat(client.call("GET {b}1")).isEqualTo(CLOSE);
    }

    @Test
    void shouldPassOnRedirectsToANewNodeUntilTheNextRefresh() {
        start(Pool.CLUSTER, "RefreshInterval 30");
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
        ClusterNode added = ((EmbeddedCluster) deployment).addMaster();

        beginMigration(added, "{b}1");
        assertThat(client.call("GET {b}1")).isEqualTo("-ASK 3300 " + added.address());
        endMigration(added);
        assertThat(client.repeat(2, "GET {b}1")).containsOnly(moved(added));
        advanceMs(30_000);
        assertThat(client.call("GET {b}1")).isEqualTo("v");
    }

    private ClusterNode startAndFailOver() {
        start(Pool.CLUSTER, "RefreshInterval 30");
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
        deployment.replicasOf(master).get(0).execute("CLUSTER", "FAILOVER");
        awaitPromotion();
        deployment.await().converged();
        return currentMaster();
    }

    private void assertWritesSucceed(int count, int intervalMs) {
        for (int i = 0; i < count; i++) {
            assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
            advanceMs(intervalMs);
        }
    }

    private void beginMigration(ClusterNode target, String... keys) {
        target.execute("CLUSTER", "SETSLOT", "3300", "IMPORTING", master.id());
        master.execute("CLUSTER", "SETSLOT", "3300", "MIGRATING", target.id());
        migrate(target, keys);
    }

    private void endMigration(ClusterNode target, String... keys) {
        migrate(target, keys);
        List.of(target, master).forEach(node -> node.execute("CLUSTER", "SETSLOT", "3300", "NODE", target.id()));
    }

    private void migrate(ClusterNode target, String... keys) {
        for (String key : keys) {
            try (LocalClient source = master.client()) {
                source.execute("MIGRATE", target.host(), Integer.toString(target.port()), key, "0", "1000");
            }
        }
    }

    private static String moved(ClusterNode target) {
        return "-MOVED 3300 " + target.address();
    }
}
