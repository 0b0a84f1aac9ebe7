package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.Node;
import io.clusterjar.junit5.SimulatedCluster;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

class SimulationTest {
    static class NodeCase {
        private final Jedis jedis;

        NodeCase(@Master("visits") Jedis jedis) {
            this.jedis = jedis;
        }

        @SimulatedCluster(seeds = "1..2")
        void counts(EmbeddedCluster cluster) {
            jedis.incr("visits");
            assertThat(cluster.masterOf("visits").execute("GET", "visits")).isEqualTo("1");
        }
    }

    @Test
    void shouldSimulateAConnectionToOneNode() {
        assertThat(Cases.run(Map.of(), NodeCase.class)).isEqualTo(Cases.passing(2));
    }

    static class ClusterCase {
        @SimulatedCluster(seeds = "1")
        void failsOver(EmbeddedCluster cluster, @Master("cart") ClusterNode master, UnifiedJedis jedis) {
            jedis.set("cart", "book");
            cluster.await().replicated();
            master.crash();
            cluster.await().masterOf("cart").isNot(master);
            var before = cluster.clock().now();

            assertThat(jedis.get("cart")).isEqualTo("book");
            assertThat(cluster.clock().now()).as("the backoff in virtual time").isAfter(before.plusMillis(499));
        }
    }

    @Test
    void shouldSimulateAClusterClient() {
        assertThat(Cases.run(Map.of(), ClusterCase.class)).isEqualTo(Cases.passing(1));
    }

    static class FailingCase {
        @SimulatedCluster(seeds = "1", faults = "@100+500 pause node-2; @1000+2000 crash node-1", duration = "5s")
        void runs(TestInfo ofJUnit, Run run, @Node("node-1") ClusterNode node) {
            while (!run.isOver()) {
                assertThat(node.isRunning()).isTrue();
                run.sleep(Duration.ofMillis(100));
            }
        }
    }

    @Test
    void shouldShrinkAFailure() {
        assertThat(Cases.run(Map.of("clusterjar.shrink", "true"), FailingCase.class)
                        .failures())
                .singleElement()
                .asString()
                .contains("from 2 faults to those below");
    }
}
