package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Cuts the power or kills the process at random points of AOF writes and rewrites. After the restart, the node must
 * have the data that {@code appendfsync} guarantees. {@code -Dclusterjar.test.seeds=10000} runs more seeds.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class AofPowerLossTest {
    private static final int SEEDS = Integer.getInteger("clusterjar.test.seeds", Tier.select(30, 100, 300));
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final List<String> POLICIES = List.of("always", "everysec", "no");
    private static final int CRASHES_PER_SEED = 4;
    private static final int MAX_STEPS = 40;
    /** With {@code everysec}, writes older than this, plus the duration of the fsync, are durable. */
    private static final long WINDOW_MS = 1000;

    private record Acknowledged(long number, long atMs) {}

    @Test
    void shouldRecoverDurableWritesAfterACrash() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            new Run(seed).execute();
        }
    }

    private static final class Run {
        private final long seed;
        private final SplittableRandom random;
        private final String policy;
        private final List<Acknowledged> acknowledged = new ArrayList<>();
        private long next;
        private long slowMs;

        Run(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            policy = POLICIES.get((int) (seed % POLICIES.size()));
        }

        void execute() {
            try (EmbeddedRedis redis = EmbeddedRedis.builder()
                    .config("appendonly", "yes")
                    .config("appendfsync", policy)
                    .config("aof-use-rdb-preamble", random.nextBoolean() ? "yes" : "no")
                    .startStepped(seed)) {
                ClusterNode node = redis.initialMaster();
                for (int incarnation = 0; incarnation < CRASHES_PER_SEED; incarnation++) {
                    write(redis, node);
                    boolean powerLoss = random.nextInt(3) > 0;
                    long nowMs = redis.clock().now().toEpochMilli();
                    node.crash(powerLoss ? CrashMode.POWER_LOSS : CrashMode.PROCESS);
                    node.restart();
                    check(
                            node,
                            powerLoss,
                            nowMs,
                            "life " + incarnation + " of seed " + seed + ", appendfsync " + policy);
                }
            }
        }

        @SuppressWarnings("try") // the fault only needs to stay open for the block
        private void write(EmbeddedRedis redis, ClusterNode node) {
            slowMs = random.nextInt(4) == 0 ? random.nextInt(300) : 0;
            try (LocalClient client = node.client();
                    Fault slow = node.disk().slow(Duration.ofMillis(Math.max(1, slowMs)))) {
                assertThat(slow.isActive()).isTrue();
                for (int steps = random.nextInt(MAX_STEPS); steps > 0; steps--) {
                    switch (random.nextInt(10)) {
                        case 0 -> rewrite(client);
                        case 1 -> redis.clock().advance(Duration.ofMillis(random.nextInt(1200)));
                        case 2, 3 -> redis.clock().advance(Duration.ofNanos(random.nextInt(2_000_000)));
                        default -> {
                            client.execute("MULTI");
                            client.execute("RPUSH", "list", Long.toString(next));
                            client.execute("INCR", "count");
                            client.execute("EXEC");
                            long nowMs = redis.clock().now().toEpochMilli();
                            acknowledged.add(new Acknowledged(next++, nowMs));
                        }
                    }
                }
            }
        }

        private static void rewrite(LocalClient client) {
            try {
                client.execute("BGREWRITEAOF");
            } catch (RedisErrorException e) {
                assertThat(e).hasMessageContaining("already in progress");
            }
        }

        private void check(ClusterNode node, boolean powerLoss, long nowMs, String where) {
            Collection<?> list = (Collection<?>) node.execute("LRANGE", "list", "0", "-1");
            long number = 0;
            for (Object element : list) {
                assertThat(element).as(where).isEqualTo(Long.toString(number++));
            }
            assertThat(node.execute("GET", "count")).as(where).isEqualTo(number == 0 ? null : Long.toString(number));
            long recovered = number;
            for (Acknowledged write : acknowledged) {
                boolean durable = !powerLoss
                        || policy.equals("always")
                        || policy.equals("everysec") && nowMs - write.atMs > WINDOW_MS + 2 * slowMs + 1;
                assertThat(write.number < recovered || !durable)
                        .as("%s: write %d is there, of %d", where, write.number, recovered)
                        .isTrue();
            }
            acknowledged.removeIf(write -> write.number >= recovered);
            next = recovered;
        }
    }
}
