package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.DefaultJedisClientConfig;

/** Checks that the clients of docs/guides/tests/client-configuration.md recover from the loss of a master. */
@RedisCluster(replicas = 1)
class OwnClientsTest {
    private static final String KEY = "cart:42";
    private static final Path PAGE =
            Path.of("").toAbsolutePath().resolveSibling("docs/guides/tests/client-configuration.md");
    private static final Pattern METHOD = Pattern.compile("    static .*?\n    }(?=\n)", Pattern.DOTALL);

    @Test
    void shouldShowTheClientsThatAreTriedHere() throws IOException {
        String source = Files.readString(Path.of("src/test/java/io/clusterjar/readme/OwnClients.java"));
        List<String> methods = METHOD.matcher(source)
                .results()
                .map(found -> withoutWhitespace(found.group()))
                .toList();

        assertThat(methods).hasSize(10);
        assertThat(withoutWhitespace(Files.readString(PAGE))).contains(methods);
    }

    private static String withoutWhitespace(String text) {
        return text.replaceAll("\\s+", "");
    }

    @Test
    void shouldEndJedisBlockingPopOnASilentMasterWhenItHasASocketTimeout(@Master(KEY) ClusterNode master) {
        try (var jedis = redis.clients.jedis.RedisClient.builder()
                .hostAndPort(master.host(), master.port())
                .clientConfig(DefaultJedisClientConfig.builder()
                        .blockingSocketTimeoutMillis(300)
                        .build())
                .build()) {
            jedis.ping();
            master.pause();

            assertThatThrownBy(() -> jedis.blpop(0.1, KEY)).hasRootCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    @Tag("slow")
    @Test
    void shouldGetOverAFailoverWithLettuce(EmbeddedCluster cluster, @Master(KEY) ClusterNode master) {
        RedisClusterClient client = OwnClients.lettuce(cluster);
        try {
            RedisAdvancedClusterCommands<String, String> redis =
                    client.connect().sync();
            survives(cluster, master, value -> redis.set(KEY, value), () -> redis.get(KEY));
        } finally {
            client.shutdown();
        }
    }

    @Test
    @Tag("slow")
    void shouldGetOverAFailoverWithJedis(EmbeddedCluster cluster, @Master(KEY) ClusterNode master) {
        try (redis.clients.jedis.RedisClusterClient client = OwnClients.jedis(cluster)) {
            survives(cluster, master, value -> client.set(KEY, value), () -> client.get(KEY));
        }
    }

    @Test
    @Tag("slow")
    void shouldGetOverAFailoverWithRedisson(EmbeddedCluster cluster, @Master(KEY) ClusterNode master) {
        RedissonClient client = OwnClients.redisson(cluster);
        try {
            RBucket<String> bucket = client.getBucket(KEY);
            survives(cluster, master, bucket::set, bucket::get);
        } finally {
            client.shutdown();
        }
    }

    private static void survives(
            EmbeddedCluster cluster, ClusterNode master, Consumer<String> write, Supplier<String> read) {
        cluster.await().untilAsserted(() -> write.accept("book"));
        cluster.await().replicated();

        master.crash();
        cluster.await().fastForward().masterOf(KEY).isNot(master);

        cluster.await().untilAsserted(() -> assertEquals("book", read.get()));
        cluster.await().untilAsserted(() -> {
            write.accept("pen");
            assertEquals("pen", read.get());
        });
    }
}
