package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_SERVER;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** A test can send its first requests before predixy has read the topology. */
class PredixyStartTest extends ProxyScenario {
    @ParameterizedTest
    @EnumSource
    void shouldServeRequestsInOrderRightAfterAStartARestartAndAReset(Pool pool) {
        deployment = deploy(pool, 1);
        List<Runnable> starts =
                List.of(() -> proxy = deployment.proxy(predixy()), () -> proxy.restart(), deployment::reset);
        for (Runnable start : starts) {
            start.run();
            List<ProxyClient> clients = List.of("{a}", "{b}", "{c}").stream()
                    .map(key ->
                            connect().send("RPUSH " + key + " 1", "RPUSH " + key + " 2", "LPOP " + key, "RPOP " + key))
                    .toList();
            ProxyClient blocked = connect().send("BLPOP {b}list 1", "SET k v");

            assertThat(clients).allSatisfy(it -> assertThat(it.replies(4)).containsExactly(":1", ":2", "1", "2"));
            assertThat(blocked.replies(2)).containsExactly("nil", OK);
        }
    }

    @Test
    void shouldStopWaitingForTheTopologyWhenEverySentinelIsSilent() {
        EmbeddedSentinel sentinel = sentinel().startStepped(1);
        deployment = sentinel;
        sentinel.sentinels().forEach(ServerNode::pause);
        proxy = sentinel.proxy(predixy("RefreshInterval 100"));

        assertThat(connect().call("SET k v")).isEqualTo(NO_SERVER);
    }

    @Tag("slow")
    @Test
    void shouldStopWaitingForTheTopologyWhenTheClockIsFrozen() {
        EmbeddedSentinel sentinel = sentinel().start();
        deployment = sentinel;
        sentinel.sentinels().forEach(ServerNode::pause);
        sentinel.clock().freeze();
        proxy = sentinel.proxy(predixy());

        try (Jedis jedis = new Jedis(proxy.host(), proxy.port(), 10_000)) {
            assertThatThrownBy(() -> jedis.set("k", "v")).hasMessage(NO_SERVER.substring(1));
        }
    }
}
