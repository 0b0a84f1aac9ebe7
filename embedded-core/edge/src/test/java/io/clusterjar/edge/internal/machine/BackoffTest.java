package io.clusterjar.edge.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void shouldDoubleUpToTheLimitWhenTheNodeKeepsStopping() {
        Backoff backoff = new Backoff();

        assertThat(LongStream.range(0, 9).map(attempt -> TimeUnit.NANOSECONDS.toMillis(backoff.nextDelayNs(0))))
                .containsExactly(100L, 200L, 400L, 800L, 1600L, 3200L, 6400L, 10_000L, 10_000L);
        assertThat(backoff.nextDelayNs(Backoff.STABLE_NS - 1)).isEqualTo(Backoff.MAX_DELAY_NS);
        assertThat(backoff.nextDelayNs(Backoff.STABLE_NS)).isEqualTo(Backoff.FIRST_DELAY_NS);
    }
}
