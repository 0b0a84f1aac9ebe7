package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Request faults in fault plans. */
class RequestFaultsInPlansTest {
    private static final String KEY = "cart:42";

    private final List<String> seen = new ArrayList<>();

    @Test
    void shouldKillTheMasterBetweenAWriteAndItsReplicationAndStartItAgain() {
        Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultPlan.parse(
                        "@1000+60000 requests master(cart:42) command=SET nth=2 crash=BEFORE_REPLICATION"))
                .duration(Duration.ofSeconds(90))
                .workload(run -> run.thread("test", () -> {
                    SimulatedClient client = run.client("shop");
                    ClusterNode master = ((EmbeddedCluster) run.deployment()).masterOf(KEY);
                    run.sleep(Duration.ofSeconds(2));
                    client.set(KEY, "book");
                    try {
                        client.set(KEY, "pen");
                    } catch (UnknownOutcomeException e) {
                        seen.add("nobody knows");
                    }
                    seen.add(master.state().toString());
                    run.sleep(Duration.ofSeconds(40));
                    seen.add(client.get(KEY));
                    run.sleep(Duration.ofSeconds(30));
                    seen.add(master.state() + " " + master.role());
                }))
                .run()
                .assertPassed();

        assertThat(seen).containsExactly("nobody knows", "DOWN", "book", "RUNNING REPLICA");
    }

    @Test
    void shouldRestartOnlyTheNodesThatTheStepCrashed() {
        Simulation.of(EmbeddedCluster.builder().masters(3))
                .faults(FaultPlan.parse("""
                        @0+18000 crash node-1
                        @0+8000 crash node-3
                        @1000+9000 requests node-1,node-2,node-3 command=SET crash=BEFORE_REPLY
                        """))
                .duration(Duration.ofSeconds(20))
                .workload(run -> run.thread("test", () -> {
                    ClusterNode third = run.cluster().node(2);
                    String key = Stream.iterate(0, i -> i + 1)
                            .map(i -> "k" + i)
                            .filter(name -> run.cluster().masterOf(name).name().equals("node-2"))
                            .findFirst()
                            .orElseThrow();
                    run.sleep(Duration.ofSeconds(2));
                    third.restart();
                    third.crash();
                    try {
                        run.client("shop").set(key, "book");
                    } catch (UnknownOutcomeException e) {
                        seen.add("nobody knows");
                    }
                    run.sleep(Duration.ofSeconds(10));
                    run.cluster().nodes().forEach(node -> seen.add(node.name() + " " + node.state()));
                }))
                .run()
                .assertPassed();

        assertThat(seen).containsExactly("nobody knows", "node-1 DOWN", "node-2 RUNNING", "node-3 DOWN");
    }

    @Test
    @Tag("slow")
    @Timeout(value = 1, unit = TimeUnit.DAYS) // allows any number of seeds
    void shouldHoldEveryInvariantWhenRequestsAreInTheMix() {
        Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultMix.of(FaultMix.Kind.REQUEST, FaultMix.Kind.PAIR, FaultMix.Kind.PAUSE)
                        .weight(FaultMix.Kind.REQUEST, 8)
                        .perMinute(40))
                .duration(Duration.ofSeconds(60))
                .workload(new BusyClients())
                .invariants(Invariants.all())
                .seedRange(1, Long.getLong("clusterjar.test.seeds", Tier.isLong() ? 4 : 2))
                .parallelism(2)
                .run()
                .assertPassed();
    }
}
