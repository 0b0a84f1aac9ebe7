package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code converged()} does not return ahead of a failover that is bound to happen. */
class PendingFailoverTest {
    private static DeploymentSpec cluster() {
        return EmbeddedCluster.builder().replicas(1).spec();
    }

    private static DeploymentSpec sentinel() {
        return EmbeddedSentinel.builder().spec();
    }

    private static DeploymentSpec managed() {
        return EmbeddedRedis.builder()
                .replicas(1)
                .managedFailover(Duration.ofSeconds(10))
                .spec();
    }

    static Stream<Arguments> fatalFaults() {
        return Stream.of(
                Arguments.of(cluster(), "isolate node-1", "cut off"),
                Arguments.of(cluster(), "isolate node-1 planes=bus mode=reset", "cut off"),
                Arguments.of(cluster(), "isolate node-1 oneWay=true", "cut off"),
                Arguments.of(cluster(), "drop-messages node-1", "cut off"),
                Arguments.of(cluster(), "latency node-1 rest latency=10s", "takes 20s"),
                Arguments.of(cluster(), "flaky node-1 rest up=5s down=1m", "takes 2m"),
                Arguments.of(sentinel(), "isolate node-1", "cut off"),
                Arguments.of(sentinel(), "isolate node-1 planes=client", "cut off"),
                Arguments.of(managed(), "isolate node-1 planes=client", "managed failover"));
    }

    @ParameterizedTest
    @MethodSource("fatalFaults")
    void shouldNameTheCauseWhenALastingFaultIsNotDetectedYet(DeploymentSpec spec, String fault, String cause) {
        try (RedisDeployment redis = spec.startStepped(1)) {
            Fault injected = redis.inject(FaultSpec.parse(fault));

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofSeconds(1)).converged())
                    .isInstanceOf(AwaitTimeoutException.class)
                    .hasMessageContaining(cause);

            injected.close();
            redis.await().converged();
        }
    }

    static Stream<Arguments> harmlessFaults() {
        return Stream.of(
                Arguments.of(cluster(), "isolate node-1 planes=client"),
                Arguments.of(cluster(), "drop-messages node-1 types=update"),
                Arguments.of(cluster(), "latency all rest latency=3s"),
                Arguments.of(cluster(), "crash node-4"),
                Arguments.of(sentinel(), "latency all rest latency=500ms jitter=100ms"),
                Arguments.of(sentinel(), "crash sentinel-1"),
                Arguments.of(managed(), "latency all rest latency=500ms"));
    }

    @ParameterizedTest
    @MethodSource("harmlessFaults")
    void shouldConvergeWhenALastingFaultCausesNoFailover(DeploymentSpec spec, String fault) {
        try (RedisDeployment redis = spec.startStepped(1)) {
            redis.inject(FaultSpec.parse(fault));
            assertThat(redis.isConverged()).isTrue();
            redis.clock().advance(Duration.ofSeconds(45));

            redis.await().converged();

            assertThat(redis.node(0).isMaster()).isTrue();
        }
    }

    /** With these seeds, the sentinels' pings are retransmitted only after {@code down-after-milliseconds}. */
    @ParameterizedTest
    @ValueSource(ints = {13, 14, 17})
    void shouldWaitForTheFailoverWhenAnIsolationHasHealedTooLate(int seed) {
        try (RedisDeployment redis = sentinel().startStepped(seed)) {
            redis.clock().advance(Duration.ofMillis(seed * 470L));
            Fault isolation = redis.network().isolate(redis.node(0));
            redis.clock().advance(Duration.ofSeconds(25));
            isolation.close();

            redis.await().fastForward().converged();

            assertThat(redis.node(0).isMaster()).isFalse();
        }
    }

    @Test
    void shouldWaitForOverduePingsWhenABlackHoleOnTheBusHasHealed() {
        try (RedisDeployment redis = cluster().startStepped(1)) {
            Fault isolation = redis.network().isolate(redis.node(0), Cut.BLACKHOLE.on(Plane.BUS));
            redis.clock().advance(Duration.ofSeconds(10));
            isolation.close();

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(1)).converged())
                    .hasMessageContaining("has not answered a ping");
            redis.await().converged();
        }
    }

    @Test
    void shouldWaitWhenAManualFailoverHasStarted() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).startStepped(1)) {
            cluster.network().allLinks().latency(Duration.ofMillis(2));
            ClusterNode replica = cluster.replicaOf("k");
            replica.execute("CLUSTER", "FAILOVER");

            cluster.await().converged();

            assertThat(cluster.masterOf("k")).isEqualTo(replica);
        }
    }
}
