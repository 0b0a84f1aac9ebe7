package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.EmbeddedCluster;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Runs the data snippets of the production files guide. */
class InitialDataGuideTest {
    @Test
    void shouldServeExportedDataWhenAnotherTopologyLoadsIt(@TempDir Path directory) {
        Path dump = directory.resolve("dump.rdb");
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .initialData("classpath:fixtures/shop.redis")
                .start()) {
            assertEquals("book", cluster.client().get("cart:42"));
            cluster.exportData(dump); // one RDB with the keys of all masters
        }

        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(4)
                        .replicas(1)
                        .initialData(dump)
                        .start();
                RedisClusterClient jedis = RedisClusterClient.create(
                        Set.of(HostAndPort.from(cluster.node(0).address())))) {
            assertEquals("pen and paper", jedis.get("cart:43"));
            assertEquals(4, jedis.incr("visits"));
            cluster.reset();
            assertEquals("3", jedis.get("visits"));
        }
    }
}
