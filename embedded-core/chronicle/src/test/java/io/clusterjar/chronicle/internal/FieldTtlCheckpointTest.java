package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FieldTtlCheckpointTest {
    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldExpireOffHeapFieldsWhenResumedFromCheckpoint(ServerVersion version, @TempDir Path directory) {
        EmbeddedRedisBuilder builder =
                DurabilityWorkload.node(directory).config("appendonly", "no").version(version);
        try (EmbeddedRedis redis = builder.start()) {
            ClusterNode node = redis.initialMaster();
            node.execute("HSETEX", "small", "EX", "1000", "FIELDS", "1", "a", "1");
            node.execute("HSETEX", "large", "EX", "1000", "FIELDS", "1", "a", "x".repeat(100));
            node.execute("HSETEX", "large", "EX", "5000", "FIELDS", "1", "b", "2");
        }
        try (EmbeddedRedis redis = builder.start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(String.valueOf(node.execute("INFO", "keyspace"))).containsPattern("(subexpiry|items)=2");

            redis.clock().advance(Duration.ofSeconds(1001));

            assertThat(node.execute("DBSIZE")).hasToString("1");
            assertThat(node.execute("HLEN", "large")).hasToString("1");
        }
    }
}
