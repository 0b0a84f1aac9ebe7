package io.clusterjar.control.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LossCountsTest {
    private static final int MANY = LossCounts.MAX_WRITES_WITHOUT_CACHE + 1;

    private final AtomicLong nowNs = new AtomicLong();
    /** Every search appears to take a second. */
    private final LossCounts counts = new LossCounts(() -> nowNs.getAndAdd(1_000_000_000));

    private static void loseWrite(EmbeddedRedis redis) {
        redis.node(0).execute("SET", "k", "v");
        redis.node(0).crash().close();
    }

    @Test
    void shouldReuseResultOnlyWhenThereAreManyWritesAndItIsRecent() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().recordRequests(true).startStepped(1)) {
            loseWrite(redis);
            assertThat(counts.byClient(redis, MANY)).containsValue(1L);
            loseWrite(redis);
            assertThat(counts.byClient(redis, MANY)).containsValue(1L);
            assertThat(counts.byClient(redis, MANY - 1)).containsValue(2L);

            loseWrite(redis);
            nowNs.addAndGet(LossCounts.MAX_REUSE_NS);
            assertThat(counts.byClient(redis, MANY)).containsValue(3L);

            redis.reset();
            assertThat(counts.byClient(redis, MANY)).isEmpty();
        }
    }
}
