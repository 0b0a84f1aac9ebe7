package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fault plans on live deployments. Most tests freeze the clock, so that only they move the plan forward. */
class ChaosTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String REPAIRS = "@0+60000 wipe node-6; @0+60000 move node-1 from=0; @30000+1 crash node-2";

    @Test
    void shouldFollowTheClockAndHealOnlyItsOwnFaults() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            Fault frozen = redis.clock().freeze();
            Chaos chaos = redis.chaos(ChaosSpec.of("@1000+2000 crash node-1").speed(5));

            assertThat(redis.node(0).isRunning()).isTrue();
            redis.clock().advance(SECOND.multipliedBy(2));
            assertThat(redis.node(0).state()).isEqualTo(NodeState.DOWN);
            assertThat(redis.faults()).contains("chaos seed=1 duration=3s");
            assertThatThrownBy(() -> redis.chaos(FaultMix.standard())).hasMessageContaining("still running");
            redis.clock().advance(SECOND.multipliedBy(2));

            assertThat(chaos.isActive()).isFalse();
            assertThat(redis.faults()).containsExactly(frozen.description());
        }
    }

    @Tag("slow")
    @Test
    void shouldGenerateThePlanOfTheSimulationWhenTheShapeIsEqual() {
        FaultMix mix = FaultMix.standard().perMinute(30);
        var cluster = EmbeddedCluster.builder().replicas(1).nodeTimeout(SECOND);
        var sentinel = EmbeddedSentinel.builder().replicas(2).downAfter(SECOND);

        assertPlan(cluster.start(), mix, Simulation.of(cluster).faults(mix).planOf(9));
        assertPlan(sentinel.start(), mix, Simulation.of(sentinel).faults(mix).planOf(9));
    }

    private static void assertPlan(RedisDeployment started, FaultMix mix, FaultPlan expected) {
        try (RedisDeployment deployment = started) {
            Chaos chaos = deployment.chaos(ChaosSpec.of(mix).seed(9).speed(1_000));
            chaos.await();

            assertThat(chaos.plan()).isEqualTo(expected);
            assertThat(deployment.faults()).isEmpty();
        }
    }

    @Test
    void shouldFinishRepairsWhenClosed() {
        try (EmbeddedCluster cluster = startRepairs()) {
            cluster.chaos().close();

            assertThat(cluster.chaos().isActive()).isFalse();
            assertThat(cluster.replicas()).hasSize(3);
            assertThat(cluster.masterOf("cart:42").name()).isEqualTo("node-1");
        }
    }

    @Test
    void shouldCancelStepsAndRepairsWhenReset() {
        try (EmbeddedCluster cluster = startRepairs()) {
            Chaos chaos = cluster.chaos();

            cluster.reset();
            cluster.clock().advance(Duration.ofSeconds(40));

            assertThat(chaos.isActive()).isFalse();
            assertThat(cluster.isConverged()).isTrue();
            assertThat(cluster.masterOf("cart:42").name()).isNotEqualTo("node-1");
            assertThat(cluster.recentEvents())
                    .noneMatch(event -> event.contains("plan:") || event.contains("rejected"));
            assertThatThrownBy(cluster::chaos).hasMessageContaining("No fault plan");
        }
    }

    private static EmbeddedCluster startRepairs() {
        EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start();
        cluster.masterOf("cart:42").execute("SET", "cart:42", "book");
        cluster.clock().freeze();
        cluster.chaos(FaultPlan.parse(REPAIRS));
        cluster.clock().advance(SECOND);
        assertThat(cluster.node("node-6").state()).isEqualTo(NodeState.DOWN);
        return cluster;
    }

    @Test
    void shouldRejectThePlanWhenATargetIsMissing() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().start()) {
            cluster.addReplica(cluster.node(0));

            for (String step : List.of(
                    "@0s+1s pause node-5",
                    "@0s+1s isolate client(shop)",
                    "@0s+1s pause sentinels",
                    "@0s+1s pause predixy-1")) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> cluster.chaos(ChaosSpec.of(step).speed(2)))
                        .withMessageContaining(step);
            }
            assertThat(cluster.faults()).isEmpty();
            cluster.chaos(FaultPlan.parse("@0+1 pause node-4; @0+1 pause replicas"))
                    .await();
        }
    }

    @Test
    void shouldPrintTheMixWhenThePlanIsLong() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            Chaos chaos = redis.chaos(ChaosSpec.of("standard")
                    .seed(1L << 40)
                    .duration(Duration.ofHours(1))
                    .speed(0.5));

            assertThat(chaos)
                    .hasToString("chaos: seed = 1099511627776L, duration = \"1h\", speed = 0.5, faults = \"standard\"");
        }
    }

    @Test
    void shouldThrowFromTheDeploymentsCloseWhenAStepFailedUnnoticed() {
        EmbeddedCluster cluster = EmbeddedCluster.builder().start();
        failAStep(cluster);

        assertThatThrownBy(cluster::close).hasMessageContaining("step @1s+1s pause node-4 threw");
        cluster.close();
    }

    /** Removes the node that a step needs, after the plan has been validated. */
    private static void failAStep(EmbeddedCluster cluster) {
        ClusterNode added = cluster.addReplica(cluster.node(0));
        cluster.clock().freeze();
        Chaos chaos = cluster.chaos(FaultPlan.parse("@0+9000 skew node-1 by=5; @1000+1000 pause node-4"));
        cluster.removeNode(added);
        cluster.clock().advance(SECOND.multipliedBy(2));
        assertThat(chaos.isActive()).isFalse();
        assertThat(cluster.faults()).containsExactly("freeze");
    }

    @RedisCluster
    static class BrokenPlan {
        @Test
        void test(EmbeddedCluster cluster) {
            failAStep(cluster);
        }
    }

    @Test
    void shouldFailTheTestWhenAStepFailedUnnoticed() {
        assertThat(CaseRunner.failure(BrokenPlan.class))
                .isInstanceOf(ClusterjarException.class)
                .hasMessageContaining("The fault plan failed")
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @RedisCluster(replicas = 1)
    @RedisChaos(faults = "standard perMinute=30", seed = 7, speed = 2)
    static class Failing {
        @Test
        void test(EmbeddedCluster cluster) {
            cluster.clock().advance(Duration.ofSeconds(30));
            throw new AssertionError("the cart is empty");
        }
    }

    @Test
    void shouldPrintTheSeedAndThePlanWhenTheTestFails() {
        FaultPlan plan = Simulation.of(EmbeddedCluster.builder().replicas(1))
                .faults(FaultMix.standard().perMinute(30))
                .planOf(7);

        assertThat(CaseRunner.failure(Failing.class).getMessage().lines())
                .hasSizeLessThanOrEqualTo(25)
                .contains("chaos: seed = 7, duration = \"60s\", speed = 2, faults = \""
                        + String.join("; ", plan.toString().lines().toList()) + "\"");
    }

    @RedisChaos
    static class WithoutDeployment {
        @Test
        void test() {}
    }

    @Test
    void shouldFailWhenTheAnnotationHasNoDeployment() {
        assertThat(CaseRunner.failure(WithoutDeployment.class)).hasMessageContaining("add @RedisCluster");
    }
}
