package io.clusterjar.engine.util;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares the formatting of random doubles with redis-server's sorted set scores. */
@BesideRedis("--zset-max-listpack-entries 0")
class DoublesLikeRedisTest {
    private static final int VALUES = Integer.getInteger("clusterjar.test.doubles", 50_000);
    private static final int BATCH = 5_000;

    @Test
    void shouldHaveTheSameDigits(RealRedis redis) {
        SplittableRandom random = new SplittableRandom(1);
        try (RespClient client = redis.connect()) {
            for (int done = 0; done < VALUES; done += BATCH) {
                List<String> expected = new ArrayList<>();
                List<String> add = new ArrayList<>(List.of("ZADD", "k"));
                List<String> query = new ArrayList<>(List.of("ZMSCORE", "k"));
                for (int i = 0; i < BATCH; i++) {
                    double value = next(random);
                    expected.add(Numbers.formatDouble(value));
                    add.add(Double.toString(value).toLowerCase(java.util.Locale.ROOT));
                    add.add(Integer.toString(i));
                    query.add(Integer.toString(i));
                }
                client.call(add.toArray(String[]::new));
                String[] lines = client.call(query.toArray(String[]::new)).split("\r\n");
                List<String> scores = new ArrayList<>();
                for (int i = 2; i < lines.length; i += 2) {
                    scores.add(lines[i]);
                }
                assertThat(expected).isEqualTo(scores);
            }
        }
    }

    /** Generates arbitrary bit patterns, short decimals and results of arithmetic. */
    private static double next(SplittableRandom random) {
        double value = switch (random.nextInt(4)) {
            case 0 -> Double.longBitsToDouble(random.nextLong());
            case 1 -> random.nextInt(-100_000, 100_000) / 1000.0;
            case 2 -> random.nextInt(1000) * Math.pow(10, random.nextInt(-30, 30));
            default -> random.nextInt(1000) / 7.0 * 0.1;
        };
        return Double.isFinite(value) ? value : 0.5;
    }
}
