package io.clusterjar.engine.util;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares random patterns, including malformed ones, with redis-server's {@code KEYS}. */
@BesideRedis
class GlobLikeRedisTest {
    private static final int KEYS = 200;
    private static final int PATTERNS = 2_000;

    @Test
    void shouldMatchTheSameKeys(RealRedis redis) {
        SplittableRandom random = new SplittableRandom(1);
        TreeSet<String> keys = new TreeSet<>();
        List<String> store = new ArrayList<>(List.of("MSET"));
        while (keys.size() < KEYS) {
            String key = text(random, "abc-]", 0, 7);
            if (keys.add(key)) {
                store.addAll(List.of(key, ""));
            }
        }
        try (RespClient client = redis.connect()) {
            client.call("FLUSHALL");
            client.call(store.toArray(String[]::new));
            for (int i = 0; i < PATTERNS; i++) {
                String pattern = text(random, "abc***?[[]]^-\\", 2, 9); // KEYS treats a single * as a special case
                String[] lines = client.call("KEYS", pattern).split("\r\n", -1);
                TreeSet<String> found = new TreeSet<>();
                for (int line = 2; line < lines.length; line += 2) {
                    found.add(lines[line]);
                }
                assertThat(keys.stream().filter(key -> Glob.matches(Bytes.latin1(pattern), Bytes.latin1(key))))
                        .as(pattern)
                        .containsExactlyElementsOf(found);
            }
        }
    }

    private static String text(SplittableRandom random, String letters, int shortest, int longest) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(shortest, longest + 1); left > 0; left--) {
            text.append(letters.charAt(random.nextInt(letters.length())));
        }
        return text.toString();
    }
}
