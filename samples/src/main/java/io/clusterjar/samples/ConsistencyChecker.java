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
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(20);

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
    record Findings(long acknowledged, long failed, long lost, long notAcknowledged) {
        static final Findings NONE = new Findings(0, 0, 0, 0);

        Findings plus(Findings other) {
            return new Findings(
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
    void work(int rounds) {
        for (int i = 0; i < rounds; i++) {
            visit(prefix + ":" + random.nextInt(counters));
        }
    }

    /** Checks every counter again, retrying while the cluster is unavailable. */
    Findings settle() {
        expected.keySet().forEach(this::checkPatiently);
        return findings();
    }

    private void checkPatiently(String key) {
        long beganNs = System.nanoTime();
        while (true) {
            try {
                check(key);
                return;
            } catch (JedisException e) { // the slot has no master yet, or the request timed out
                if (System.nanoTime() - beganNs > PATIENCE.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    Findings findings() {
        return new Findings(acknowledged, failed, lost, notAcknowledged);
    }

    private void visit(String key) {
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
        long found = value == null ? 0 : Long.parseLong(value);
        long told = expected.getOrDefault(key, 0L);
        if (found < told) {
            lost += told - found;
        } else {
            notAcknowledged += found - told;
        }
        expected.put(key, found);
    }
}
