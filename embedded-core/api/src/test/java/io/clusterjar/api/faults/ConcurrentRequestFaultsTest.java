package io.clusterjar.api.faults;

import static io.clusterjar.Moment.BEFORE_REPLICATION;
import static io.clusterjar.Moment.BEFORE_REPLY;
import static io.clusterjar.RequestPattern.anyRequest;
import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.RequestPattern.writes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.Plane;
import io.clusterjar.RequestFault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Tests request faults with several event loops, long scripts and concurrent clients. */
class ConcurrentRequestFaultsTest {
    private static final String KEY = "cart:42";

    @Tag("slow")
    @Test
    void shouldCrashAndPartitionUnderLoadOnSeveralLoops() throws InterruptedException {
        AtomicBoolean stopped = new AtomicBoolean();
        AtomicLong done = new AtomicLong();
        List<Thread> threads = new ArrayList<>();
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .eventLoops(3)
                        .journal(true)
                        .start();
                RedisClusterClient client = RedisClusterClient.builder()
                        .nodes(Set.of(HostAndPort.from(cluster.addresses().get(0))))
                        .clientConfig(DefaultJedisClientConfig.builder()
                                .timeoutMillis(60_000)
                                .build())
                        .maxAttempts(2)
                        .build()) {
            for (int i = 0; i < 4; i++) {
                String key = "key " + i;
                threads.add(new Thread(() -> {
                    while (!stopped.get()) {
                        try {
                            client.incr(key);
                            done.incrementAndGet();
                        } catch (JedisException expected) {
                            // Expected during a fault; the loop retries.
                        }
                    }
                }));
            }
            threads.forEach(Thread::start);

            for (int round = 0; round < 6; round++) {
                ClusterNode victim = cluster.masterOf("key " + round % 4);
                ClusterNode other = cluster.masterOf("key " + (round + 1) % 4);
                RequestFault cut = cluster.when(writes().on(other).nth(3))
                        .run(BEFORE_REPLY, () -> cluster.network().isolate(other, Cut.HOLD.on(Plane.REPLICATION)));
                RequestFault crash = cluster.when(
                                anyRequest().key("*").on(victim).nth(5))
                        .crashNode(round % 2 == 0 ? BEFORE_REPLICATION : BEFORE_REPLY);
                cluster.await().node(victim).isDown();
                assertThat(crash.acted()).isEqualTo(1);
                crash.close();
                cut.close();
                cluster.healAll();
                cluster.await().fastForward().clusterOk();
            }

            long before = done.get();
            cluster.await().until("clients are served", () -> done.get() > before + 100);
            stopped.set(true);
            for (Thread thread : threads) {
                thread.join();
            }
            cluster.await().fastForward().converged();
            assertThat(cluster.faults()).isEmpty();
            assertThat(cluster.journal().requests(command("INCR"))).hasSizeGreaterThan(100);
        } finally {
            stopped.set(true);
        }
    }

    @Test
    void shouldActAtTheEndOfALongScript() {
        String script = "redis.call('INCR', KEYS[1]) local x = 0 for i = 1, 3e6 do x = x + i % 7 end "
                + "redis.call('INCR', KEYS[1]) return x";
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                Journal journal = redis.journal();
                Jedis first = new Jedis("127.0.0.1", redis.port(), 60_000);
                Jedis second = new Jedis("127.0.0.1", redis.port(), 60_000)) {
            RequestFault fault = redis.when(command("INCR").nth(2)).dropConnection(BEFORE_REPLY);
            assertThatThrownBy(() -> first.eval(script, 1, KEY)).isInstanceOf(JedisConnectionException.class);
            assertThat(second.get(KEY)).isEqualTo("2");
            assertThat(journal.entries())
                    .extracting(JournalEntry::command)
                    .containsSubsequence("INCR", "INCR", "EVAL", "GET");
            fault.close();

            redis.when(command("INCR").nth(1)).crashNode(BEFORE_REPLICATION);
            assertThatThrownBy(() -> second.eval(script, 1, KEY)).isInstanceOf(JedisConnectionException.class);
            redis.await().node(redis.initialMaster()).isDown();
            assertThat(redis.node(1).execute("GET", KEY)).isEqualTo("2");
        }
    }

    @Test
    void shouldDelayARequestOnlyWhileTheFaultIsActive() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                Socket client = redis.clientView("shop").socket()) {
            RequestFault hours = redis.when(command("SET")).delay(Duration.ofHours(2));
            redis.when(command("SET")).delay(Duration.ofMinutes(1));
            client.connect(new InetSocketAddress(redis.initialMaster().host(), redis.port()));
            client.getOutputStream().write("SET k 1\r\n".getBytes(StandardCharsets.US_ASCII));
            redis.clock().advance(Duration.ofSeconds(1));

            hours.close();
            redis.clock().advance(Duration.ofSeconds(58));
            assertThat(redis.initialMaster().keyCount())
                    .as("the other fault goes on")
                    .isZero();
            redis.clock().advance(Duration.ofSeconds(2));
            assertThat(redis.initialMaster().keyCount()).isOne();
        }
    }

    @Test
    void shouldCountARequestOnceWhenItWasDelayed() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                Journal journal = redis.journal();
                Jedis jedis = new Jedis("127.0.0.1", redis.port(), 60_000)) {
            redis.when(command("SET", "WAIT")).delay(Duration.ofMillis(30));
            jedis.set(KEY, "1");
            assertThat(jedis.waitReplicas(1, 10_000)).isEqualTo(1);

            assertThat(jedis.info("commandstats"))
                    .contains("cmdstat_set:calls=1,")
                    .contains("cmdstat_wait:calls=1,");
            assertThat(journal.requests(command("SET", "WAIT")))
                    .allMatch(entry -> entry.took().toMillis() >= 25)
                    .hasSize(2);
            assertThat(journal.requests(command("WAIT")).get(0).reply()).isEqualTo("1");
        }
    }
}
