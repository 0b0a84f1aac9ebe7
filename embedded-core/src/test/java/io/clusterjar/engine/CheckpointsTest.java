package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.base.Bytes;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.aof.StubbornDisk;
import io.clusterjar.persistence.MemoryBlobs;
import java.io.UncheckedIOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when checkpoints are written and how a process recovers from them after a kill. */
class CheckpointsTest {
    private static final long TAIL_BYTES = 1000;

    private final StubbornDisk disk = new StubbornDisk();
    private final MemoryBlobs blobs = new MemoryBlobs();

    private EngineLife life() {
        return new EngineLife(disk, blobs, TAIL_BYTES);
    }

    @Test
    void shouldMakeOneWhenOnlySeveralLivesTogetherHaveWrittenEnough() {
        for (int i = 0; i < 3; i++) {
            EngineLife life = life();
            assertThat(life.beganAtACheckpoint).isFalse();
            life.call("SET key" + i + " " + "v".repeat(300));
            life.world.advance(1500);
        }

        EngineLife life = life();
        assertThat(life.beganAtACheckpoint).isTrue();
        assertThat(life.call("DBSIZE")).isEqualTo(":3");
    }

    @Test
    void shouldMakeAnotherWhenTheLogWasWrittenAnew() {
        String text = IntStream.range(1000, 2000).mapToObj(Integer::toString).collect(Collectors.joining("-"));
        EngineLife life = life();
        life.call("SET key " + text);
        life.world.advance(1500);
        assertThat(disk.list()).contains("checkpoint");

        assertThat(life.call("BGREWRITEAOF")).isEqualTo("+Background append only file rewriting started");
        life.world.advance(1500);

        assertThat(life().beganAtACheckpoint).isTrue();
    }

    @Test
    void shouldLeaveNoHalfOfOneOnAFullDisk() {
        EngineLife life = life();
        disk.refuse("temp-checkpoint");
        life.call("SET key " + "v".repeat(1500));
        life.world.advance(1500);

        assertThat(disk.list()).doesNotContain("checkpoint", "temp-checkpoint");
        assertThat(life.call("SET key v")).isEqualTo("+OK");
    }

    @Test
    void shouldTryAgainWhenThereIsRoomThoughNothingWasWrittenSince() {
        EngineLife life = life();
        disk.refuse("temp-checkpoint");
        life.call("SET key " + "v".repeat(1500));
        life.world.advance(1500);
        disk.take("temp-checkpoint");

        life.world.advance(62_000);

        assertThat(disk.list()).contains("checkpoint");
    }

    @Test
    void shouldNotRunWithoutALogWhenItCannotBeginOne() {
        EngineLife life = life();
        life.world.config().set(ConfigKey.APPENDONLY, false);
        life.checkpoints.end();
        disk.replace("appendonlydir/appendonly.aof.manifest", Bytes.latin1("nonsense\n"));

        assertThatThrownBy(this::life)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessage("Cannot create the append only file in /data");
    }
}
