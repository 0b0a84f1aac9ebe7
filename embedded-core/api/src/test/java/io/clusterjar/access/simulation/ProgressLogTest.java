package io.clusterjar.access.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressLogTest {
    private final List<String> lines = new ArrayList<>();
    private long nowNs;

    private void sweep(int... seedSeconds) {
        ProgressLog log = new ProgressLog("ShopTest.sells", () -> nowNs, lines::add);
        for (int i = 0; i < seedSeconds.length; i++) {
            nowNs += TimeUnit.SECONDS.toNanos(seedSeconds[i]);
            log.onSeed(i != 1, seedSeconds.length);
        }
    }

    @Test
    void shouldStaySilentWhenTheSweepIsShort() {
        sweep(10, 5, 5, 5, 50);

        assertThat(lines).isEmpty();
    }

    @Test
    void shouldEstimateTheRestWithoutTheFirstSeed() {
        sweep(25, 10, 10, 10, 10, 10, 10);

        assertThat(lines)
                .containsExactly(
                        "clusterjar: ShopTest.sells: 2 of 7 seeds done, 1 failed, about 50s left",
                        "clusterjar: ShopTest.sells: 5 of 7 seeds done, 1 failed, about 20s left");
    }
}
