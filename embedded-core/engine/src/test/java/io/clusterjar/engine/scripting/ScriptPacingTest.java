package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Timers;
import org.junit.jupiter.api.Test;

class ScriptPacingTest {
    private long nowNs;

    private final ScriptPacing pacing = new ScriptPacing(new Processor() {
        @Override
        public boolean isRealTime() {
            return true;
        }

        @Override
        public long realNs() {
            return nowNs;
        }

        @Override
        public void limitClockSpeed(boolean limited) {}

        @Override
        public Timers.Timer nextSlice(long delayMs, Runnable slice) {
            throw new AssertionError("the script cannot pause");
        }
    });

    private void work(int checks, long intervalMs) {
        for (int i = 0; i < checks; i++) {
            nowNs += intervalMs * 1_000_000;
            pacing.checkUnpausedLimit(false, false);
        }
    }

    @Test
    void shouldCountWorkButNotTheTimeOfAFrozenProcess() {
        pacing.beginSlice();
        work(100, 1);
        work(1, 3_600_000);
        work(4_000, 1);

        assertThatThrownBy(() -> work(1_000, 1)).hasMessageContaining("exceeded the time limit");
    }
}
