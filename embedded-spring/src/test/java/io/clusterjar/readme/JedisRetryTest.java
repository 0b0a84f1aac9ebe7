package io.clusterjar.readme;

import static io.clusterjar.readme.OwnClients.retry;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.RedisClusterClient;

/** Checks that the retry loop of docs/guides/tests/client-configuration.md outlasts a failover in real time. */
@Tag("slow")
class JedisRetryTest {
    private static final String KEY = "cart:42";

    static List<Boolean> pauses() {
        return Tier.select(List.of(false), List.of(false), List.of(false, true));
    }

    /** The node timeout is shorter than the default, but still longer than Jedis' own retries. */
    @ParameterizedTest
    @MethodSource("pauses")
    void shouldWriteToTheNewMasterWhenTheCallPrecedesTheFailover(boolean pauses) throws InterruptedException {
        writeDuringAFailover(NodeEngine.EMBEDDED, Duration.ofSeconds(6), pauses);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "PROCESS, false", "PROCESS, true"})
    void shouldOutlastTheDefaultNodeTimeout(NodeEngine engine, boolean pauses) throws InterruptedException {
        if (engine == NodeEngine.PROCESS) {
            RealRedis.require(RealServer.REDIS_7_0); // The server on the PATH.
        }
        writeDuringAFailover(engine, Duration.ofSeconds(15), pauses);
    }

    private static void writeDuringAFailover(NodeEngine engine, Duration nodeTimeout, boolean pauses)
            throws InterruptedException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .nodeTimeout(nodeTimeout)
                        .engine(engine)
                        .start();
                RedisClusterClient jedis = OwnClients.jedis(cluster)) {
            retry(() -> jedis.set(KEY, "book"));
            cluster.await().replicated();
            ClusterNode master = cluster.masterOf(KEY);
            if (pauses) {
                master.pause();
            } else {
                master.crash();
            }

            assertThat(retry(() -> jedis.set(KEY, "pen"))).isEqualTo("OK");

            assertThat(cluster.await().masterOf(KEY).isNot(master).execute("GET", KEY))
                    .isEqualTo("pen");
        }
    }

    /** Every master replies so from the detection of a failure to the promotion. */
    @Test
    @RedisCluster
    void shouldRetryWhenTheClusterIsDown(EmbeddedCluster cluster) throws InterruptedException {
        cluster.when(RequestPattern.command("SET").nth(1)).answerError(RedisError.CLUSTERDOWN);

        try (RedisClusterClient jedis = OwnClients.jedis(cluster)) {
            assertThat(retry(() -> jedis.set(KEY, "book"))).isEqualTo("OK");
        }
    }
}
