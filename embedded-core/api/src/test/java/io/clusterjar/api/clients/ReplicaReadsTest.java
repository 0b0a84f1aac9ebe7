package io.clusterjar.api.clients;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a replica on a healthy link has every write that was acknowledged before a read was sent. */
@SuppressWarnings("try") // the faults are only closed
class ReplicaReadsTest {
    private static final int ROUNDS = Integer.getInteger("clusterjar.test.rounds", Tier.select(10, 50, 100));
    private static final String KEY = "k";

    private static RespClient connect(ClusterNode node) throws IOException {
        RedisDeployment deployment = node.deployment();
        RespClient client = new RespClient(
                deployment.usesTls()
                        ? deployment.tls().sslContext().getSocketFactory().createSocket(node.host(), node.port())
                        : new Socket(node.host(), node.port()));
        if (deployment instanceof EmbeddedCluster) {
            client.call("READONLY");
        }
        return client;
    }

    private static String bulk(String value) {
        return "$" + value.length() + "\r\n" + value + "\r\n";
    }

    /** Writes and reads through each combination of a socket, the in-process client and {@code execute}. */
    private static void assertReadsSeeWrites(ClusterNode master, ClusterNode replica) throws IOException {
        try (RespClient writer = connect(master);
                RespClient reader = connect(replica);
                LocalClient localWriter = master.client()) {
            List<Consumer<String>> writes = List.of(
                    value -> writer.call("SET", KEY, value),
                    value -> writer.call("EVAL", "redis.call('SET', KEYS[1], ARGV[1])", "1", KEY, value),
                    value -> localWriter.set(KEY, value),
                    value -> master.execute("SET", KEY, value),
                    value -> master.deployment().queryAtomically(() -> master.execute("SET", KEY, value)));
            List<Supplier<@Nullable Object>> reads =
                    List.of(() -> reader.call("GET", KEY), () -> bulk(String.valueOf(replica.execute("GET", KEY))));
            int written = 0;
            for (int round = 0; round < ROUNDS; round++) {
                for (Consumer<String> write : writes) {
                    for (Supplier<@Nullable Object> read : reads) {
                        String value = Integer.toString(written++);
                        write.accept(value);
                        assertThat(read.get()).isEqualTo(bulk(value));
                    }
                }
            }
        }
    }

    private static void assertReadsSeeWritesAlsoAfterReset(RedisDeployment deployment) throws IOException {
        ClusterNode master = deployment instanceof EmbeddedCluster cluster ? cluster.masterOf(KEY) : deployment.node(0);
        assertReadsSeeWrites(master, deployment.replicasOf(master).get(0));
        deployment.reset();
        assertReadsSeeWrites(master, deployment.replicasOf(master).get(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldSeeWritesWhenStandalone(int loops) throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).eventLoops(loops).start()) {
            assertReadsSeeWritesAlsoAfterReset(redis);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void shouldSeeWritesWhenInACluster(int loops) throws IOException {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().replicas(1).eventLoops(loops).start()) {
            assertReadsSeeWritesAlsoAfterReset(cluster);
        }
    }

    @Test
    void shouldSeeWritesWhenSentinelsMonitor() throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().eventLoops(2).start()) {
            assertReadsSeeWritesAlsoAfterReset(redis);
        }
    }

    @Test
    void shouldSeeWritesWhenUsingTlsAndTheClockIsFrozen() throws IOException {
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().replicas(1).eventLoops(2).tls().start();
                Fault frozen = redis.clock().freeze()) {
            assertReadsSeeWrites(redis.node(0), redis.node(1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void shouldSeeWritesWhenReplicasAreChained(int loops) throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(3).eventLoops(loops).start()) {
            for (int index = 2; index <= 3; index++) {
                ClusterNode relay = redis.node(index - 1);
                redis.node(index).execute("REPLICAOF", relay.host(), Integer.toString(relay.port()));
                redis.await().fastForward().node(redis.node(index)).isReplicaOf(relay);
            }

            assertReadsSeeWrites(redis.node(0), redis.node(3));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldSeeEachAcknowledgedWriteWhenAPipelineHasLargeValues(int loops) throws IOException {
        int values = 8;
        byte[] large = new byte[1 << 20];
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().replicas(1).eventLoops(loops).start();
                RespClient writer = connect(redis.node(0));
                RespClient reader = connect(redis.node(1))) {
            for (int i = 0; i < values; i++) {
                writer.send("SET".getBytes(US_ASCII), (KEY + i).getBytes(US_ASCII), large);
            }
            for (int i = 0; i < values; i++) {
                writer.read();
                assertThat(reader.call("STRLEN", KEY + i)).isEqualTo(":" + large.length + "\r\n");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldNotDeliverAMessageWhenItWasPublishedBeforeTheSubscription(int loops) throws IOException {
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().replicas(1).eventLoops(loops).start();
                RespClient publisher = connect(redis.node(0));
                RespClient subscriber = connect(redis.node(1))) {
            for (int i = 0; i < ROUNDS; i++) {
                publisher.call("PUBLISH", "news" + i, "old");
                assertThat(subscriber.call("SUBSCRIBE", "news" + i)).contains("subscribe");
                publisher.call("PUBLISH", "news" + i, "new");
                assertThat(subscriber.call("PING")).endsWith(bulk("new"));
                subscriber.read();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldLagWithoutDelayingTheMasterWhenAFaultIsInjected(int loops) throws IOException {
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().replicas(2).eventLoops(loops).start();
                RespClient writer = connect(redis.node(0));
                RespClient reader = connect(redis.node(1))) {
            redis.clock().freeze();
            redis.network().link(redis.node(0), redis.node(1)).latency(Duration.ofSeconds(1));
            redis.node(2).pause();

            assertThat(writer.call("SET", KEY, "v")).isEqualTo("+OK\r\n");

            assertThat(reader.call("GET", KEY)).isEqualTo("$-1\r\n");
            redis.clock().advance(Duration.ofSeconds(2));
            assertThat(reader.call("GET", KEY)).isEqualTo(bulk("v"));
        }
    }
}
