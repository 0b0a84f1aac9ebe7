package io.clusterjar.samples;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Increments counters and compares each value read with the last acknowledged value. A lower value means that
 * acknowledged writes were lost. A higher value means that writes were applied without an acknowledgement. The Redis
 * Cluster tutorial uses the same check.
 */
final class ConsistencyChecker {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final UnifiedJedis client;
    private final Random random = new Random(1);
    private final Map<String, Long> expected = new LinkedHashMap<>();
    private final String prefix;
    private final int counters;
    private long acknowledged;
    private long failed;
    private long lost;
    private long notAcknowledged;

    /**
     * The totals so far.
     *
     * @param acknowledged increments that the server acknowledged
     * @param failed increments and reads that failed or timed out
     * @param lost acknowledged increments that are missing
     * @param notAcknowledged increments that were applied but not acknowledged
     */
    record Totals(long acknowledged, long failed, long lost, long notAcknowledged) {
        static final Totals NONE = new Totals(0, 0, 0, 0);

        Totals plus(Totals other) {
            return new Totals(
                    acknowledged + other.acknowledged,
                    failed + other.failed,
                    lost + other.lost,
                    notAcknowledged + other.notAcknowledged);
        }
    }

    /**
     * Creates a checker.
     *
     * @param prefix key prefix, unique to this checker
     * @param counters number of counters, at least 1
     */
    ConsistencyChecker(UnifiedJedis client, String prefix, int counters) {
        this.client = client;
        this.prefix = prefix;
        this.counters = counters;
    }

    /** Reads and increments one random counter per round. */
    void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            checkAndIncrement(prefix + ":" + random.nextInt(counters));
        }
    }

    /** Checks every counter again, retrying while the cluster is unavailable. */
    Totals checkAll() {
        expected.keySet().forEach(this::checkWithRetries);
        return totals();
    }

    private void checkWithRetries(String key) {
        long startNs = System.nanoTime();
        while (true) {
            try {
                check(key);
                return;
            } catch (JedisException e) { // the slot has no master yet, or the request timed out
                if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    Totals totals() {
        return new Totals(acknowledged, failed, lost, notAcknowledged);
    }

    private void checkAndIncrement(String key) {
        try {
            check(key);
            expected.put(key, client.incr(key));
            acknowledged++;
        } catch (JedisException e) {
            failed++;
        }
    }

    private void check(String key) {
        String value = client.get(key);
        long actual = value == null ? 0 : Long.parseLong(value);
        long lastAcknowledged = expected.getOrDefault(key, 0L);
        if (actual < lastAcknowledged) {
            lost += lastAcknowledged - actual;
        } else {
            notAcknowledged += actual - lastAcknowledged;
        }
        expected.put(key, actual);
    }
}
