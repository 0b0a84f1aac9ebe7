package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatLimiterTest {
    private final RepeatLimiter limiter = new RepeatLimiter();

    private long passing(String host, long nowNs) {
        return IntStream.range(40_000, 41_000)
                .filter(port -> limiter.tryAcquire("Lost " + host + ":" + port, nowNs))
                .count();
    }

    @Test
    void shouldPassABurstOfEachLineAndThenOnePerPeriod() {
        assertThat(passing("10.0.0.1", 0)).isEqualTo(RepeatLimiter.BURST);
        assertThat(passing("10.0.0.2", 0)).isEqualTo(RepeatLimiter.BURST);
        assertThat(passing("10.0.0.1", RepeatLimiter.REFILL_NS - 1)).isZero();
        assertThat(passing("10.0.0.1", RepeatLimiter.REFILL_NS)).isOne();
        assertThat(passing("10.0.0.1", 1000 * RepeatLimiter.REFILL_NS)).isEqualTo(RepeatLimiter.BURST);
    }

    @Test
    void shouldForgetTheLeastRecentLineAtTheLimit() {
        passing("forgotten", 0);
        passing("kept", 0);
        IntStream.range(1, RepeatLimiter.MAX_LINES).forEach(n -> limiter.tryAcquire("line " + n, 0));

        assertThat(passing("kept", 0)).isZero();
        assertThat(passing("forgotten", 0)).isEqualTo(RepeatLimiter.BURST);
    }
}
