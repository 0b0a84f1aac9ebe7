package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.protocol.RespWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BacklogTest {
    @Test
    void shouldKeepTheNewestBytesWhateverTheSizeOfTheWrites() {
        SplittableRandom random = new SplittableRandom(5);
        byte[] all = new byte[200_000];
        random.nextBytes(all);
        Backlog backlog = new Backlog(20_000, 1);
        int written = 0;
        while (written < all.length) {
            int count = Math.min(all.length - written, random.nextInt(10) == 0 ? 30_000 : random.nextInt(3000));
            backlog.append(all, written, count);
            written += count;
            assertThat(backlog.endOffset()).isEqualTo(written + 1L);
            assertThat(backlog.historyBytes()).isEqualTo(Math.min(written, 20_000));
            assertHolds(backlog, all, written);
        }
        Backlog smaller = backlog.resized(17_000);
        assertThat(smaller.firstOffset()).isEqualTo(all.length + 1L - 17_000);
        assertHolds(smaller, all, written);
        Backlog larger = smaller.resized(50_000);
        assertThat(larger.firstOffset()).isEqualTo(smaller.firstOffset());
        assertHolds(larger, all, written);
    }

    private static void assertHolds(Backlog backlog, byte[] all, int written) {
        RespWriter found = new RespWriter();
        byte[] again = new byte[backlog.historyBytes()];
        backlog.read(backlog.firstOffset(), found::raw);
        System.arraycopy(found.buffer(), 0, again, 0, found.length());
        assertThat(found.length()).isEqualTo(backlog.historyBytes());
        assertThat(again).isEqualTo(Arrays.copyOfRange(all, (int) backlog.firstOffset() - 1, written));
    }

    @Test
    void shouldCoverFromTheOldestByteToTheNextOne() {
        Backlog backlog = new Backlog(1, 101);
        assertThat(backlog.sizeBytes()).isEqualTo(Backlog.MIN_SIZE_BYTES);
        assertThat(backlog.covers(101)).isTrue();
        backlog.append(new byte[20_000], 0, 20_000);
        long first = 101 + 20_000 - Backlog.MIN_SIZE_BYTES;
        assertThat(backlog.covers(first - 1)).isFalse();
        assertThat(backlog.covers(first)).isTrue();
        assertThat(backlog.covers(20_101)).isTrue();
        assertThat(backlog.covers(20_102)).isFalse();
    }

    @Test
    void shouldAcceptThePreviousReplicationIdOnlyUpToTheSwitch() {
        ReplicationState history = new ReplicationState(new SeededRandom(1), new RespWriter());
        history.openBacklog(Backlog.MIN_SIZE_BYTES, true);
        history.append(new byte[100], 0, 100);
        String old = history.id();
        history.shiftId();
        history.append(new byte[50], 0, 50);
        assertThat(history.canPartialResync(old, 101)).isTrue();
        assertThat(history.canPartialResync(old.toUpperCase(java.util.Locale.ROOT), 50))
                .isTrue();
        assertThat(history.canPartialResync(old, 102)).isFalse();
        assertThat(history.canPartialResync(history.id(), 151)).isTrue();
        assertThat(history.canPartialResync(ReplicationId.NONE, 1)).isFalse();
    }

    @Test
    void shouldKeepFewerBytesWhenGrowingFails() {
        Backlog backlog = new Backlog(1_000_000, 1) {
            @Override
            byte[] allocate(int lengthBytes) {
                throw new OutOfMemoryError("as if");
            }
        };
        byte[] stream = new byte[20_000];
        new java.util.SplittableRandom(42).nextBytes(stream);
        for (int at = 0; at < 10_000; at += 100) {
            backlog.append(stream, at, 100);
        }
        backlog.append(stream, 10_000, 10_000); // exceeds the capacity in one write

        assertThat(backlog.endOffset()).isEqualTo(20_001);
        assertThat(backlog.historyBytes()).isEqualTo(4096);
        java.io.ByteArrayOutputStream kept = new java.io.ByteArrayOutputStream();
        backlog.read(backlog.firstOffset(), kept::write);
        assertThat(kept.toByteArray()).isEqualTo(java.util.Arrays.copyOfRange(stream, 20_000 - 4096, 20_000));
    }

    @Test
    void shouldCoverTheSameOffsetsWhenPingsAreSkippedAsWhenTheyAreAppended() {
        SplittableRandom random = new SplittableRandom(7);
        Backlog played = new Backlog(20_000, 1);
        Backlog skipping = new Backlog(20_000, 1);
        List<long[]> offsets = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            int length = 1 + random.nextInt(random.nextInt(20) == 0 ? 30_000 : 2000);
            if (random.nextInt(15) == 0) {
                int size = 17_000 + random.nextInt(20_000);
                played = played.resized(size);
                skipping = skipping.resized(size);
            }
            played.append(new byte[length], 0, length);
            if (random.nextBoolean()) {
                skipping.addSkipped(length);
            } else {
                skipping.append(new byte[length], 0, length);
            }
            played.append(new byte[1], 0, 1);
            skipping.append(new byte[1], 0, 1);
            offsets.add(new long[] {played.endOffset() - 1, skipping.endOffset() - 1});

            assertThat(skipping.usedBytes()).as("step %d", step).isEqualTo(played.usedBytes());
            for (long[] pair : offsets) {
                assertThat(skipping.covers(pair[1])).isEqualTo(played.covers(pair[0]));
            }
        }
    }
}
