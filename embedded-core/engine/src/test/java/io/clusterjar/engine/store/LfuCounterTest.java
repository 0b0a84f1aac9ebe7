package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.SeededRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LfuCounterTest {
    private static final long MINUTE_MS = 60_000;
    private static final long NOW_MS = 1_700_000_000_000L;

    /** Uses the table in redis.conf: log factor, hits, counter. The counter is probabilistic, so it is approximate. */
    @ParameterizedTest
    @CsvSource({
        "0, 100, 105",
        "1, 100, 18",
        "1, 1000, 49",
        "10, 100, 10",
        "10, 1000, 18",
        "10, 100000, 142",
        "100, 1000, 11"
    })
    void shouldCountLogarithmicallyWhenUsedOften(int logFactor, int uses, int counter) {
        SeededRandom random = new SeededRandom(1);
        int lfu = LfuCounter.encode(LfuCounter.INITIAL, NOW_MS);
        for (int i = 0; i < uses; i++) {
            lfu = LfuCounter.increment(lfu, NOW_MS, 1, logFactor, random);
        }
        assertThat((double) LfuCounter.counter(lfu, NOW_MS, 1)).isBetween(counter * 0.75, counter * 1.25);
    }

    @Test
    void shouldSaturateAtMaximumCounter() {
        int lfu = LfuCounter.encode(254, NOW_MS);
        for (int i = 0; i < 3; i++) {
            lfu = LfuCounter.increment(lfu, NOW_MS, 1, 0, new SeededRandom(1));
        }
        assertThat(LfuCounter.counter(lfu, NOW_MS, 1)).isEqualTo(255);
    }

    @Test
    void shouldDecayWhenUnused() {
        int lfu = LfuCounter.encode(100, NOW_MS);
        assertThat(LfuCounter.counter(lfu, NOW_MS + 30 * MINUTE_MS, 1)).isEqualTo(70);
        assertThat(LfuCounter.counter(lfu, NOW_MS + 30 * MINUTE_MS, 10)).isEqualTo(97);
        assertThat(LfuCounter.counter(lfu, NOW_MS + 500 * MINUTE_MS, 1)).isZero();
        assertThat(LfuCounter.counter(lfu, NOW_MS + 500 * MINUTE_MS, 0)).isEqualTo(100);
    }

    @Test
    void shouldDecayByElapsedMinutesWhenClockWrapsAround() {
        long lastMinuteMs = 0xFFFFL * MINUTE_MS;
        int lfu = LfuCounter.encode(100, lastMinuteMs);
        // one minute short, as in Redis
        assertThat(LfuCounter.counter(lfu, lastMinuteMs + 11 * MINUTE_MS, 1)).isEqualTo(90);
    }
}
