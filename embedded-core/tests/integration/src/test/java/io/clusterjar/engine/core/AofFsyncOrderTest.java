package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.persistence.aof.StrictDisk;
import io.clusterjar.engine.persistence.rdb.MemoryBlobStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Background fsyncs run on several threads, so a later one can end before an earlier one begins. */
class AofFsyncOrderTest {
    @Test
    void shouldKeepPreviousFileOpenUntilAllItsFsyncsHaveEnded() {
        StrictDisk disk = new StrictDisk();
        PersistentEngine process = new PersistentEngine(disk, new MemoryBlobStore(), 1 << 20);
        process.fixture.advance(2000);
        List<Runnable> syncs = disk.holdSyncs();
        process.call("SET a 1");
        assertThat(syncs).hasSize(1);
        assertThat(process.call("BGREWRITEAOF")).isEqualTo("+Background append only file rewriting started");
        assertThat(syncs).hasSizeGreaterThan(1);

        while (!syncs.isEmpty()) {
            syncs.removeLast().run();
        }

        assertThat(process.call("SET b 2")).isEqualTo("+OK");
    }
}
