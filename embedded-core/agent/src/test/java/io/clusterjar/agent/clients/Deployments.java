package io.clusterjar.agent.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.Workload;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;

/** The simulations on which the clients are tested. */
public final class Deployments {
    private static final Duration FAILURE_DETECTION = Duration.ofSeconds(2);

    private Deployments() {}

    public static Simulation of(DeploymentType type) {
        return switch (type) {
            case CLUSTER ->
                Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(FAILURE_DETECTION));
            case SENTINEL ->
                Simulation.of(EmbeddedSentinel.builder().replicas(2).downAfter(FAILURE_DETECTION));
            case STANDALONE -> Simulation.of(EmbeddedRedis.builder());
        };
    }

    /**
     * Runs a {@link CountingApp} while the first master crashes. A standalone master restarts; any other stays down, so
     * the client has to find its successor.
     */
    static void assertRecovers(DeploymentType type, Workload workload) {
        String plan = type == DeploymentType.STANDALONE ? "@3s+12s crash node-1" : "@3s+37s crash node-1";

        SeedResult result =
                of(type).duration(Duration.ofSeconds(40)).workload(workload).runSeed(1, FaultPlan.parse(plan));

        assertPassed(result);
        assertThat(result.probes())
                .contains("fault-crash", CountingApp.RECEIVED_LATE, CountingApp.CLOSED)
                .containsAll(CountingApp.KEYS.stream()
                        .map(key -> CountingApp.WROTE_LATE + key)
                        .toList());
    }

    /** Runs a {@link CountingApp} on a cluster that announces a host name in place of its addresses. */
    static void assertUsesHostNames(Workload workload) {
        SeedResult result = Simulation.of(EmbeddedCluster.builder()
                        .config("cluster-announce-hostname", "redis.localhost")
                        .config("cluster-preferred-endpoint-type", "hostname"))
                .duration(Duration.ofSeconds(4))
                .workload(workload)
                .runSeed(1, FaultPlan.parse(""));

        assertPassed(result);
        assertThat(result.probes()).contains(CountingApp.RECEIVED_LATE).doesNotContain(CountingApp.FAILED);
    }

    /** Fails with the run's report and the exception that caused it. */
    public static void assertPassed(SeedResult result) {
        if (!result.passed()) {
            throw new AssertionError(result.report(), result.violation().orElseThrow());
        }
    }
}
