package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.simulation.client.NotReachedException;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Fault plan steps that select clients. */
class ClientFaultsInPlansTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<String> seen = new ArrayList<>();

    private Simulation simulation(String plan) {
        return Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultPlan.parse(plan))
                .duration(Duration.ofSeconds(10));
    }

    private void recordRead(SimulatedClient client) {
        String key = "k";
        try {
            seen.add(client.name() + " " + client.get(key));
        } catch (NotReachedException | UnknownOutcomeException e) {
            seen.add(client.name() + " waits");
        }
    }

    private Simulation twoClients(String plan) {
        return simulation(plan)
                .workload(run -> run.thread("test", () -> {
                    SimulatedClient inside = run.client("inside");
                    SimulatedClient outside = run.client("outside");
                    outside.set("k", "v");
                    run.sleep(SECOND.multipliedBy(2));
                    recordRead(inside);
                    recordRead(outside);
                }));
    }

    @Test
    void shouldCutOneClientOffWhenThePlanNamesIt() {
        twoClients("@1000+8000 cut client(inside) rest").run().assertPassed();

        assertThat(seen).containsExactly("inside waits", "outside v");
    }

    @Test
    void shouldCutAClientFromOneNodeWhenThePlanNamesBoth() {
        twoClients("@1000+8000 cut client(inside) master(k)").run().assertPassed();
        twoClients("@1000+8000 cut client(inside) master(another)").run().assertPassed();

        assertThat(seen).containsExactly("inside waits", "outside v", "inside v", "outside v");
    }

    @Test
    void shouldKeepAClientConnectedToANodeOnItsSideOfAPartition() {
        twoClients("@1000+5000 cut master(k),client(inside) rest").run().assertPassed();

        assertThat(seen).containsExactly("inside v", "outside waits");
    }

    @Test
    void shouldDelayOnlyTheClientWhoseLinksAreSlow() {
        List<Long> elapsedMs = new ArrayList<>();
        Consumer<Run> workload = run -> run.thread("test", () -> {
            run.sleep(SECOND);
            for (String name : List.of("inside", "outside")) {
                long before = run.nowMs();
                run.client(name).set("k", "v");
                elapsedMs.add(run.nowMs() - before);
            }
        });

        simulation("@500+9000 slow client(inside) all latency=200000 jitter=0")
                .workload(workload::accept)
                .run()
                .assertPassed();

        assertThat(elapsedMs.get(0)).isGreaterThanOrEqualTo(400);
        assertThat(elapsedMs.get(1)).isLessThan(100);
    }

    @Test
    void shouldAffectAClientThatIsCreatedLater() {
        simulation("@0+9000 cut client(late) rest")
                .workload(run -> run.thread("test", () -> {
                    run.sleep(SECOND);
                    recordRead(run.client("late"));
                }))
                .run()
                .assertPassed();

        assertThat(seen).containsExactly("late waits");
    }

    @Test
    void shouldFailWhenAClientOfThePlanIsNeverCreated() {
        SeedResult result = twoClients("@1000+1000 cut client(insid) rest").runSeed(1);

        assertThat(result.violation())
                .get()
                .extracting(InvariantViolation::toString)
                .isEqualTo("plan: client(insid) is in the fault plan but was never created; the clients of this run are"
                        + " [inside, outside]");
    }

    @Test
    void shouldDegradeEachLinkOnceWhenSidesOverlap() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1)) {
            PlanSteps.inject(cluster, "lossy node-1,node-3 node-1 probability=0.5");
            assertThat(cluster.faults())
                    .singleElement()
                    .asString()
                    .contains("node-1")
                    .contains("node-3");

            cluster.healAll();
            PlanSteps.inject(cluster, "lossy all all probability=0.5");
            assertThat(cluster.faults()).hasSize(3);
        }
    }

    @Test
    void shouldNotDegradeLinksWithinAGroup() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1)) {
            SimulatedClient inside = SimulatedClient.of(cluster, "inside");
            inside.set("k", "v");

            PlanSteps.inject(cluster, "slow master(k),client(inside) rest latency=200000 jitter=0");
            Instant before = cluster.clock().now();
            inside.get("k");

            assertThat(Duration.between(before, cluster.clock().now())).isLessThan(Duration.ofMillis(200));
        }
    }

    @Test
    void shouldSelectNoNodeWhenTheSlotIsUnassigned() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).startStepped(1)) {
            ClusterNode only = cluster.node(0);
            only.execute("CLUSTER", "DELSLOTSRANGE", "0", "16383");

            assertThat(PlanSteps.inject(cluster, "crash replica(k)").isActive()).isFalse();
            assertThat(PlanSteps.inject(cluster, "crash master(k)").isActive()).isFalse();
        }
    }
}
