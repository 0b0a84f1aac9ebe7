package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.simulation.plan.FaultSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class HandoverTest {
    @ParameterizedTest
    @TieredSource(
            value = "6000",
            addsLong = {"0", "2000", "25000"})
    void shouldKeepPlainWritesWhenTheReplicationLinkDiedSilentlyBeforeTheClose(int silentMs) throws Exception {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            site.run(10_000);
            ClusterNode master = site.cluster.masterOf("cart");
            ClusterNode replica = site.cluster.replicasOf(master).get(0);
            site.cluster.inject(
                    FaultSpec.parse("drop-open " + master.name() + " " + replica.name() + " planes=replication"));
            master.execute("RPUSH", "cart", "first");
            site.run(silentMs);
            master.execute("RPUSH", "cart", "last");

            assertThat(site.close(site.machineOf(master))).as(site::describe).isEmpty();

            assertThat(replica.isMaster()).isTrue();
            assertThat(replica.execute("LLEN", "cart")).isEqualTo(2L);
        }
    }

    /** A master stalls while its only replica is away. That must not let the replica replace it on its return. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(longs = {1, 2})
    void shouldKeepPlainWritesThroughARollingRestartWithOneReplica(long seed) throws Exception {
        try (SimulatedSite site = new SimulatedSite(seed, 3, 3, 1, ServerVersion.REDIS_7_2)) {
            IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
            site.awaitPlacement(3);
            for (int round = 0; round < 6; round++) {
                ClusterNode master = site.cluster.masterOf("cart");
                int machine = site.machineOf(site.cluster.replicasOf(master).get(0));
                assertThat(site.close(machine)).as(site::describe).isEmpty();
                site.run(10_000 + site.random.nextInt(2000));
                site.start(machine, false);
                for (int i = 0; i < 100; i++) {
                    assertThat(master.isMaster()).as(site::describe).isTrue();
                    master.execute("INCR", "cart");
                    site.run(30);
                }
                site.awaitPlacement(3);
            }
            assertThat(site.cluster.masterOf("cart").execute("GET", "cart")).isEqualTo("600");
        }
    }

    /** A slow driver reads a new master before its term has begun, and that master's replica afterwards. */
    @Test
    void shouldNotReplaceASuccessorWhoseTermBeginsDuringAnObservation() throws Exception {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            for (String nodes : List.of("node-1,node-2,node-3", "node-4,node-5,node-6")) {
                site.cluster.inject(FaultSpec.parse("latency " + nodes + " rest latency=20ms planes=replication"));
            }
            Map<Thread, Address> last = new HashMap<>();
            site.beforeCall = (node, command) -> {
                Address previous = last.put(Thread.currentThread(), node);
                if (previous != null
                        && !previous.equals(node)
                        && site.status(site.cluster.node(previous.port() - 7000))
                                .startsWith("WAITING")) {
                    site.run(1000);
                }
            };

            for (int machine = 0; machine < 3; machine++) {
                site.run(30_000);
                assertThat(site.close(machine)).as(site::describe).isEmpty();
                site.start(machine, false);
            }

            assertThat(site.log).noneMatch(line -> line.contains("takes over, because"));
        }
    }
}
