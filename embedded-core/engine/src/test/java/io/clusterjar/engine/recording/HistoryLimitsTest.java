package io.clusterjar.engine.recording;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the parts of a recording that the judgement of lost writes needs, and their limits. */
class HistoryLimitsTest {
    private long nowNs;
    private final RequestRecording recording = new RequestRecording(() -> nowNs, () -> false, name -> false);
    private final Pauses pauses = recording.node("node-1").pauses();

    private void pause(long fromNs, long toNs) {
        nowNs = fromNs;
        pauses.setSuspended(true);
        nowNs = toNs;
        pauses.setSuspended(false);
    }

    @Test
    void shouldDelayATimeoutOnlyByThePausesBeforeItExpires() {
        pause(0, 50);
        pause(90, 120);
        pause(125, 200);
        pause(300, 400);

        assertThat(pauses.delayNs(100, 10)).isEqualTo(20 + 75);
    }

    @Test
    void shouldDelayATimeoutWhenTheClockIsSlowOrJumpsBack() {
        pauses.setClockRate(0.25);
        nowNs = 1_000;
        pauses.setClockRate(2);
        nowNs = 2_000;
        pauses.onClockJump(-70);
        pauses.onClockJump(500);

        assertThat(pauses.delayNs(100, 10)).isEqualTo(30);
        assertThat(pauses.delayNs(1_500, 10)).isZero();
        assertThat(pauses.delayNs(1_995, 10)).isEqualTo(70);
    }

    @Test
    void shouldKeepMoreHistoryOnlyForAnArchive() {
        Handover restart = new Handover(Handover.Kind.RESTART, 0, "node-1", "node-1", "", 0, Position.EMPTY, 0, null);
        for (int i = 0; i <= Lineage.MAX_HANDOVERS; i++) {
            recording.lineage().add(restart);
            pause(2L * i, 2L * i + 1);
        }
        assertThat(recording.lineage().handovers()).hasSize(Lineage.MAX_HANDOVERS);
        assertThat(pauses.delayNs(0, nowNs)).isEqualTo(Pauses.MAX_PERIODS);

        recording.archiveWrites();
        recording.lineage().add(restart);

        assertThat(recording.lineage().handovers()).hasSize(Lineage.MAX_HANDOVERS + 1);
    }

    @Test
    void shouldDropTheOldestChunkWhenTheArchiveIsFull() {
        WriteArchive archive = new WriteArchive(() -> nowNs);
        ChunkPool.Chunk oldest = new ChunkPool.Chunk();
        nowNs = 5;
        ChunkPool.Chunk later = archive.exchange(oldest);
        nowNs = 9;
        for (int i = 1; i < WriteArchive.MAX_CHUNKS; i++) {
            archive.exchange(later);
        }
        assertThat(archive.horizonNs()).isEqualTo(Long.MIN_VALUE);

        assertThat(archive.exchange(later)).isSameAs(oldest);
        assertThat(archive.horizonNs()).isEqualTo(5);
    }
}
