package io.clusterjar.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.ServerVersion;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Transactions over {@code maxmemory}. {@code RefusalsLikeRedisTest} compares them with the real servers. */
class FullNodeTest {
    @ParameterizedTest
    @EnumSource(names = "REDIS_7_2", mode = EnumSource.Mode.EXCLUDE)
    void shouldRunATransactionOnlyWhenItNeedsNoMemory(ServerVersion version) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().version(version).startStepped(1);
                LocalClient client = redis.node(0).client()) {
            client.set("k", "old");
            client.execute("MULTI");
            client.execute("SET", "k", "new");
            redis.node(0).execute("CONFIG", "SET", "maxmemory", "1");
            assertThat(client.execute("GET", "k")).isEqualTo("QUEUED");
            assertThatThrownBy(() -> client.execute("EXEC")).hasMessageContainingAll("EXECABORT", "OOM");

            client.execute("MULTI");
            client.execute("GET", "k");
            client.execute("DEL", "k");
            assertThat(client.execute("EXEC")).isEqualTo(List.of("old", 1L));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunQueuedReadsButQueueNoMoreWhenTheHeapIsFull(ServerVersion version) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().version(version).startStepped(1);
                LocalClient client = redis.node(0).client()) {
            client.execute("MULTI");
            client.execute("EXISTS", "k");
            redis.inject(FaultSpec.parse("full-heap node-1"));
            assertThat(client.execute("EXEC")).isEqualTo(List.of(0L));

            client.execute("MULTI");
            assertThatThrownBy(() -> client.execute("EXISTS", "k")).hasMessageContaining("OOM");
        }
    }

    /** A sentinel sends {@code REPLICAOF} in a transaction. */
    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldBeDemotedByASentinelExceptOnRedis72(ServerVersion version) {
        try (EmbeddedSentinel redis =
                EmbeddedSentinel.builder().version(version).replicas(1).startStepped(1)) {
            ClusterNode old = redis.masterNamed("mymaster");
            old.execute("CONFIG", "SET", "maxmemory", "1");
            Fault isolation = redis.network().isolate(old);
            ClusterNode next =
                    redis.await().fastForward().masterNamed("mymaster").isNot(old);

            isolation.close();
            redis.clock().advance(Duration.ofMinutes(1));

            if (version == ServerVersion.REDIS_7_2) {
                assertThat(old.isMaster()).isTrue();
            } else {
                assertThat(old.master()).contains(next);
            }
        }
    }
}
