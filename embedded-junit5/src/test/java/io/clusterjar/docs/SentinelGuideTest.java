package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Plane;
import io.clusterjar.SentinelNode;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the snippets of guides/tests/topologies.md. */
class SentinelGuideTest {
    @Test
    void shouldPromoteReplicaWhenMasterCrashes() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .masters("mymaster", "orders")
                .replicas(2)
                .downAfter(Duration.ofSeconds(5))
                .start()) {
            ClusterNode old = redis.masterNamed("mymaster");
            old.crash();
            redis.await().fastForward().masterNamed("mymaster").isNot(old);
            assertNotEquals(old, redis.masterNamed("mymaster"));
        }
    }

    @Tag("slow")
    @Test
    void shouldHoldInvariantsInSimulation() {
        Simulation.of(EmbeddedSentinel.builder()
                        .replicas(2)
                        .downAfter(Duration.ofSeconds(5))
                        .failoverTimeout(Duration.ofSeconds(20)))
                .faults(FaultMix.standard())
                .invariants(Invariants.ofSentinels())
                .seeds("1..3")
                .run()
                .assertPassed();
    }

    @Tag("slow")
    @Test
    void shouldLoseAllMastersWhenFailoversOverlap() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().replicas(2).startStepped(1)) {
            ClusterNode master = redis.masterNamed("mymaster"); // has two replicas
            ClusterNode next = redis.replicas().get(0);
            ClusterNode last = redis.replicas().get(1);
            master.execute("CONFIG", "SET", "replica-priority", "1"); // preferred once it is a replica
            last.execute("CONFIG", "SET", "replica-priority", "0"); // never promoted
            redis.clock().advance(Duration.ofSeconds(11)); // sentinels send INFO every 10s

            redis.network().partition(next, last, Cut.BLACKHOLE.on(Plane.REPLICATION)); // stalls the first failover
            redis.sentinel(0).execute("SENTINEL", "FAILOVER", "mymaster");
            SentinelNode second = redis.sentinel(1);
            redis.await()
                    .fastForward()
                    .until("promotion", () -> second.masterNamed("mymaster").orElseThrow() == next);
            redis.clock().advance(Duration.ofSeconds(1));
            second.execute("SENTINEL", "FAILOVER", "mymaster"); // back to the old master
            redis.await().fastForward().until("no master", () -> redis.masters().isEmpty());
            assertEquals(3, redis.replicas().size());
        }
    }
}
