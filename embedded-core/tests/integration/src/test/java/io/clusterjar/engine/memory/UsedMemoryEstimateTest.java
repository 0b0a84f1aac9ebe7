package io.clusterjar.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares {@code used_memory} with values measured on Redis 7.2.8. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UsedMemoryEstimateTest {
    private final EmbeddedRedis standalone = EmbeddedRedis.builder().start();

    @AfterAll
    void close() {
        standalone.close();
    }

    private static long info(ClusterNode node, String field) {
        return MemoryWorkload.info(node::execute, field);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldGrowAsInRedisWhenDataIsWritten(MemoryWorkload workload) {
        assertThat(workload.measure(standalone.node(0)::execute)).isCloseTo(workload.redisBytes, withinPercentage(15));
    }

    @Test
    void shouldIncludeSlotStructuresWhenClusterModeIsOn() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(1).replicas(0).start()) {
            ClusterNode node = cluster.node(0);
            assertThat(info(node, "used_memory")).isCloseTo(1_646_000, withinPercentage(15));
            assertThat(MemoryWorkload.SHARED_INTEGERS.measure(node::execute)).isCloseTo(450_000, withinPercentage(15));
        }
    }

    @Test
    void shouldEvictNothingWhenOutputIsPendingForAStoppedReplica() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config(Map.of("repl-backlog-size", "16kb", "maxmemory-policy", "allkeys-random"))
                .start()) {
            ClusterNode master = redis.node(0);
            for (int i = 0; i < 10; i++) {
                master.execute("SETRANGE", "key:" + i, "100000", "tail");
            }
            long limit = info(master, "used_memory") + 32 * 1024;
            master.execute("CONFIG", "SET", "maxmemory", Long.toString(limit));
            redis.node(1).pause();
            for (int i = 0; i < 200; i++) {
                master.execute("SETRANGE", "key:0", "0", "x".repeat(50_000));
            }

            assertThat(master.execute("DBSIZE")).isEqualTo(10L);
            assertThat(info(master, "mem_replication_backlog")).isEqualTo(16 * 1024);
            assertThat(info(master, "mem_not_counted_for_evict")).isGreaterThan(2_000_000);
            assertThat(info(master, "used_memory") - info(master, "mem_not_counted_for_evict"))
                    .isLessThan(limit);
        }
    }
}
