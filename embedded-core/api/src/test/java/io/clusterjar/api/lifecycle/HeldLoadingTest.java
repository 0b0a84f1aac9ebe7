package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.OldAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies {@code holdLoading}. {@code HeldLoadingLikeRedisTest} compares the replies with a real server. */
class HeldLoadingTest {
    private static void assertLoading(ClusterNode node) {
        assertThatThrownBy(() -> node.execute("DBSIZE")).hasMessageStartingWith("LOADING");
    }

    @ParameterizedTest
    @CsvSource({
        "RESTART, appendonly, no, close",
        "RESTART, appendonly, yes, healAll",
        "RESTART, appendonly, no, reset",
        "FULL_SYNC, repl-diskless-load, disabled, close",
        "FULL_SYNC, repl-diskless-load, swapdb, healAll",
        "FULL_SYNC, repl-diskless-sync, no, reset"
    })
    void shouldStayLoadingUntilReleasedWhenHeld(LoadCause cause, String parameter, String value, String undo) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).config(parameter, value).startStepped(1)) {
            redis.initialMaster().execute("SET", "key", "value");
            redis.await().replicated();
            ClusterNode node = redis.node(cause == LoadCause.RESTART ? 0 : 1);

            Fault fault = node.holdLoading(cause);

            assertLoading(node);
            redis.clock().advance(Duration.ofMinutes(3));
            assertThat(node.execute("INFO", "persistence"))
                    .asString()
                    .contains("\nloading:1")
                    .doesNotContain("loading_loaded_perc:100");
            assertThat(redis.faults()).containsExactly(fault.description());
            assertThat(redis.isConverged()).isFalse();
            switch (undo) {
                case "close" -> fault.close();
                case "healAll" -> redis.healAll();
                default -> redis.reset();
            }
            assertThat(node.execute("DBSIZE")).isEqualTo(undo.equals("reset") ? 0L : 1L);
            assertThat(fault.isActive()).isFalse();
            redis.await().converged();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeMarkedAsFailedOnlyWhenLoadingAfterARestart(LoadCause cause) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            ClusterNode node = cluster.replicas().get(0);

            Fault fault = node.holdLoading(cause);
            cluster.clock().advance(Duration.ofSeconds(40));

            assertThat(cluster.node(0).seesFailed(node)).isEqualTo(cause == LoadCause.RESTART);
            fault.close();
            cluster.await().converged();
        }
    }

    @Test
    void shouldNotFailOverWhenSentinelsSeeALoadingMaster() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().startStepped(1)) {
            ClusterNode master = redis.masterNamed("mymaster");

            master.holdLoading(LoadCause.RESTART);
            redis.clock().advance(Duration.ofMinutes(2));

            assertThat(redis.masterNamed("mymaster")).isSameAs(master);
        }
    }

    @Test
    void shouldStayLoadingAndCatchUpWhenTheMasterWritesMoreThanTheReplicaBuffers() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config("repl-diskless-sync", "no")
                .startStepped(1)) {
            Fault fault = redis.node(1).holdLoading(LoadCause.FULL_SYNC);

            for (int i = 0; i < 30; i++) {
                redis.node(0).execute("SET", "key" + i, "x".repeat(100_000));
                redis.clock().advance(Duration.ofMillis(100));
            }

            assertLoading(redis.node(1));
            fault.close();
            redis.await().replicated();
            assertThat(redis.node(1).keyCount()).isEqualTo(30);
        }
    }

    @Test
    void shouldKeepTheHoldAndTheDataWhenTheNodeCrashesMovesOrPauses() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "key", "value");
            Fault fault = node.holdLoading(LoadCause.RESTART);

            node.crash().close();
            node.restartAtNewAddress(OldAddress.REFUSED);

            assertLoading(node);
            node.pause();
            fault.close();
            node.resume();
            redis.await().converged();
            assertThat(node.execute("GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void shouldLeaveNoHoldWhenAFullSyncIsImpossible() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            assertThatThrownBy(() -> redis.node(0).holdLoading(LoadCause.FULL_SYNC))
                    .hasMessageContaining("node-1 is a running master");
            redis.node(0).crash();
            assertThatThrownBy(() -> redis.node(1).holdLoading(LoadCause.FULL_SYNC))
                    .isInstanceOf(AwaitTimeoutException.class);
            assertThat(redis.faults()).containsExactly("crash node-1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldHoldAndReleaseWhenTheRealTimeClockIsFrozen(LoadCause cause) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            redis.clock().freeze();

            Fault fault = redis.node(1).holdLoading(cause);

            assertLoading(redis.node(1));
            fault.close();
            assertThat(redis.node(1).execute("DBSIZE")).isEqualTo(0L);
        }
    }
}
