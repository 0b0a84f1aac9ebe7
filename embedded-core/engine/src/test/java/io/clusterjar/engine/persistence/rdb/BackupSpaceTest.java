package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.disk.Volume;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSpaceTest {
    private static final long MIB = 1 << 20;

    private long writtenBytes;

    private void write(long freeBytes, long totalBytes) {
        fill(new BackupSpace(
                (bytes, offset, length) -> writtenBytes += length,
                () -> new Volume(freeBytes - writtenBytes, totalBytes),
                0));
    }

    /** Writes to a volume whose reserve begins after 40 MiB, at 180 MiB of free space. */
    private void writeBeside(Supplier<List<Long>> dataFreeBytes) {
        fill(new BackupSpace(
                (bytes, offset, length) -> writtenBytes += length,
                () -> new Volume(220 * MIB - writtenBytes, 1000 * MIB),
                dataFreeBytes));
    }

    private void fill(BackupSpace sink) {
        byte[] chunk = new byte[4096];
        while (writtenBytes < 100 * MIB) {
            sink.write(chunk, 0, chunk.length);
        }
    }

    @Test
    void shouldLeaveATenthOfTheVolumeAndTwiceTheFile() {
        assertThatThrownBy(() -> write(40 * MIB, 100 * MIB)).hasMessageContaining("the data needs");
        assertThat(writtenBytes).isEqualTo(10 * MIB);
    }

    @Test
    void shouldLimitTheMarginWhenTheVolumeIsLarge() {
        assertThatThrownBy(() -> write(259 * MIB, MIB * MIB)).hasMessageContaining("the data needs");
        assertThat(writtenBytes).isEqualTo(MIB);
    }

    @Test
    void shouldWriteEverythingWhenTheSpaceIsUnknown() {
        write(0, 0);
        assertThat(writtenBytes).isEqualTo(100 * MIB);
    }

    @Test
    void shouldLeaveNoReserveWhenEveryNodeHasOtherFreeSpace() {
        writeBeside(() -> List.of(169 * MIB, 191 * MIB));

        assertThat(writtenBytes).isEqualTo(100 * MIB);
    }

    @ParameterizedTest
    @ValueSource(longs = {170 * MIB, 190 * MIB, Volume.UNKNOWN_FREE_BYTES})
    void shouldLeaveTheReserveWhenANodeMayShareTheVolume(long freeBytes) {
        assertThatThrownBy(() -> writeBeside(() -> List.of(900 * MIB, freeBytes)))
                .hasMessageContaining("the data needs");

        assertThat(writtenBytes).isEqualTo(40 * MIB);
    }

    @Test
    void shouldLeaveTheReserveWhenTheDataGrowsDuringTheComparison() {
        assertThatThrownBy(() -> writeBeside(() -> {
                    writtenBytes += 50 * MIB;
                    return List.of(150 * MIB);
                }))
                .hasMessageContaining("the data needs");
    }
}
