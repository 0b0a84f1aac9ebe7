package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.aof.StubbornDisk;
import io.clusterjar.persistence.MemoryBlobs;
import io.clusterjar.persistence.RdbInfo;
import org.junit.jupiter.api.Test;

/** Tests recovery when AOF writes fail with a full disk while other files can still be written. */
class LogOnFullDiskTest {
    private static final String LOG = "appendonlydir/appendonly.aof.1.incr.aof";
    private static final String BASE = "appendonlydir/temp-rewriteaof-appendonly.aof";

    private final StubbornDisk disk = new StubbornDisk();
    private final MemoryBlobs blobs = new MemoryBlobs();

    private EngineLife life() {
        return new EngineLife(disk, blobs, 100);
    }

    @Test
    void shouldCountOnceWhatTheNewBaseHasAndTheOldFileHasNot() {
        EngineLife life = life();
        assertThat(life.call("INCR n")).isEqualTo(":1");
        disk.refuse(LOG);
        assertThat(life.call("INCR n")).isEqualTo(":2"); // the write fails after the command has run, as in Redis
        assertThat(life.call("INCR n")).startsWith("-MISCONF");

        assertThat(life.call("BGREWRITEAOF")).isEqualTo("+Background append only file rewriting started");
        life.world.advance(10);

        assertThat(life.call("INCR n")).isEqualTo(":3");
        assertThat(life().call("GET n")).isEqualTo("$1\\r\\n3");
    }

    @Test
    void shouldWriteItBehindTheOldFileWhenThereIsNoRoomForABase() {
        EngineLife life = life();
        disk.refuse(LOG);
        disk.refuse(BASE);
        assertThat(life.call("INCR n")).isEqualTo(":1");

        assertThat(life.call("BGREWRITEAOF")).isEqualTo("+Background append only file rewriting started");
        life.world.advance(10);

        assertThat(life.call("INCR n")).isEqualTo(":2");
        assertThat(life().call("GET n")).isEqualTo("$1\\r\\n2");
    }

    @Test
    void shouldWriteItToItsOwnDatabaseWhenThatIsInAnotherFile() {
        EngineLife life = life();
        assertThat(life.call("SELECT 1")).isEqualTo("+OK");
        assertThat(life.call("SET a 1")).isEqualTo("+OK");
        disk.refuse(LOG);
        disk.refuse(BASE);
        assertThat(life.call("SET b 2")).isEqualTo("+OK");

        assertThat(life.call("BGREWRITEAOF")).isEqualTo("+Background append only file rewriting started");
        life.world.advance(10);

        EngineLife next = life();
        assertThat(next.call("GET b")).isEqualTo("$-1");
        assertThat(next.call("SELECT 1")).isEqualTo("+OK");
        assertThat(next.call("GET b")).isEqualTo("$1\\r\\n2");
    }

    @Test
    void shouldWriteItAnewByItselfAMinuteAfterThreeFailures() {
        EngineLife life = new EngineLife(disk, blobs, 1 << 20);
        life.world.config().set("auto-aof-rewrite-min-size", "100");
        disk.refuse(BASE);
        life.call("SET k " + "v".repeat(1000));
        life.world.advance(10_000);
        disk.take(BASE);
        life.world.advance(30_000);
        assertThat(disk.list()).doesNotContain("appendonlydir/appendonly.aof.2.base.rdb");
        life.world.advance(30_000);
        assertThat(disk.list()).contains("appendonlydir/appendonly.aof.2.base.rdb");
    }

    @Test
    void shouldLetNoFileFollowOneThatALossOfPowerMayCutShort() {
        EngineLife life = life();
        life.call("SET a 1");
        life.call("SET b 2"); // not yet fsynced

        assertThat(life.call("BGREWRITEAOF")).isEqualTo("+Background append only file rewriting started");
        life.world.advance(10);

        assertThat(life().call("GET b")).isEqualTo("$1\\r\\n2");
    }

    @Test
    void shouldNotGoBackToACheckpointThatKnowsNoPlaceInTheLog() {
        EngineLife life = life();
        life.call("SET k " + "v".repeat(200)); // makes a checkpoint due
        disk.refuse(LOG);
        assertThat(life.call("INCR n")).isEqualTo(":1");
        life.world.advance(1500);
        disk.take(LOG);
        life.call("PING");

        assertThat(life.call("INCR n")).isEqualTo(":2");
        assertThat(life().call("GET n")).isEqualTo("$1\\r\\n2");
    }

    @Test
    void shouldWriteItOnceWhenThereIsRoomOnlyAtTheSecondAttemptToEnd() {
        EngineLife life = life();
        disk.refuse(LOG);
        assertThat(life.call("INCR n")).isEqualTo(":1");

        life.log.makeLast(RdbInfo.of("7.2.4", 1, 1));
        disk.take(LOG);
        life.log.close();

        assertThat(life().call("GET n")).isEqualTo("$1\\r\\n1");
    }
}
