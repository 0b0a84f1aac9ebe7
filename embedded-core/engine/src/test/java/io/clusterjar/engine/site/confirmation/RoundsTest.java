package io.clusterjar.engine.site.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.site.rules.Quorum;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
    private long nowMs;
    private final Rounds rounds = new Rounds(new Majority(), () -> nowMs);
    private long fsyncedOffset;
    private long receivedOffset;

    private long completedAt(long fsynced, long received) {
        fsyncedOffset = fsynced;
        receivedOffset = received;
        rounds.advance();
        return rounds.completed();
    }

    @Test
    void shouldNeedTheLastWriteAndAByteBeyondTheStream() {
        long round = rounds.start(10, 20);

        assertThat(completedAt(20, 20)).isZero();
        assertThat(completedAt(9, 21)).isZero();
        assertThat(completedAt(10, 21)).isEqualTo(round);
    }

    @Test
    void shouldReplaceTheLastRoundAtTheLimit() {
        for (int offset = 0; offset <= Rounds.MAX_RUNNING; offset++) {
            rounds.start(0, offset);
        }

        assertThat(completedAt(0, Rounds.MAX_RUNNING)).isEqualTo(Rounds.MAX_RUNNING - 1);
        assertThat(completedAt(0, Rounds.MAX_RUNNING + 1)).isEqualTo(Rounds.MAX_RUNNING + 1);
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "50000, 200", "5000000, 1000"})
    void shouldStallFromWhenARoundIsOverdueUntilALaterOneIsComplete(int writtenBytes, long overdueMs) {
        rounds.onWrite(writtenBytes);
        rounds.start(10, 20);
        nowMs = overdueMs - 1;
        assertThat(rounds.isStalled()).isFalse();

        nowMs = overdueMs;
        rounds.cancel();
        long round = rounds.start(10, 20);

        assertThat(rounds.isStalled()).isTrue();
        assertThat(completedAt(10, 21)).isEqualTo(round);
        assertThat(rounds.isStalled()).isFalse();
    }

    private final class Majority implements Quorum {
        @Override
        public boolean isActive() {
            return true;
        }

        @Override
        public boolean isConfirmed(long offset) {
            return offset <= fsyncedOffset;
        }

        @Override
        public boolean isAcknowledged(long offset) {
            return offset <= receivedOffset;
        }

        @Override
        public int countStored(long offset) {
            return isConfirmed(offset) ? quorum() : 0;
        }

        @Override
        public int quorum() {
            return 2;
        }

        @Override
        public void requestFsync(long offset) {}
    }
}
