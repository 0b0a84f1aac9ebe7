package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Timers;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ScriptPacingTest {
    private long nowMs;
    private boolean clockLimited;

    private final ScriptPacing pacing = new ScriptPacing(new Processor() {
        @Override
        public boolean isRealTime() {
            return true;
        }

        @Override
        public long realNs() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }

        @Override
        public void limitClockSpeed(boolean limited) {
            clockLimited = limited;
        }

        @Override
        public Timers.Timer nextSlice(long delayMs, Runnable slice) {
            throw new UnsupportedOperationException();
        }
    });

    private void runSlices(int count, long durationMs) {
        for (int i = 0; i < count; i++) {
            pacing.beginSlice();
            nowMs += durationMs;
            pacing.endSlice();
        }
    }

    @Test
    void shouldKeepTheClockLimitedWhenTheJvmStallsDuringAShortScript() {
        runSlices(2, 1_500);
        runSlices(50, 20);

        assertThat(pacing.isStuck()).isFalse();
        assertThat(clockLimited).isTrue();
    }

    @Test
    void shouldReleaseTheClockAfterTwoSecondsOfWork() {
        runSlices(100, 20);
        assertThat(clockLimited).isTrue();

        runSlices(1, 1);
        assertThat(clockLimited).isFalse();
    }

    @Test
    void shouldMeasureTheWholeTimeOfAScriptWhoseSlicesAreAllLong() {
        runSlices(5, 1_000);

        assertThat(pacing.isStuck()).isTrue();
        assertThat(pacing.hasRunInRealTimeFor(5_000)).isTrue();
        assertThat(pacing.hasRunInRealTimeFor(5_001)).isFalse();
    }
}
