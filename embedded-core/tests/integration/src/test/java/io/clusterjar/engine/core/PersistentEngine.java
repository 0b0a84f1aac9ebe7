package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.persistence.aof.AofFormat;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.offheap.Checkpoints;
import io.clusterjar.engine.persistence.rdb.MemoryBlobStore;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import java.util.List;

/** A simulated server process with an AOF and checkpoints. It loads the files that the previous process left. */
final class PersistentEngine {
    final EngineFixture fixture = new EngineFixture(List.of("appendonly=yes"), new GenericCommands());
    final EngineFixture.Client client;
    final AppendOnlyFile aof;
    final Checkpoints checkpoints;
    /** True if the process loaded a checkpoint instead of replaying the whole AOF. */
    final boolean loadedCheckpoint;

    /** Starts a process that writes a checkpoint whenever the AOF has grown by {@code tailBytes}. */
    PersistentEngine(Disk disk, MemoryBlobStore blobs, long tailBytes) {
        Engine engine = fixture.engine();
        new EngineCommands(engine).users().load(); // registers SELECT
        SnapshotWriter snapshotWriter = new SnapshotWriter(engine.env(), engine.dataset());
        SnapshotLoader loading = new SnapshotLoader(
                engine.env(), engine.dataset(), engine.conditions(), engine.blockedClients(), engine.nestedCalls());
        RdbPersistence saving = new RdbPersistence(
                engine.env(),
                engine.dataset(),
                engine.execution(),
                engine.role(),
                engine.conditions(),
                snapshotWriter,
                loading,
                disk,
                () -> RdbInfo.of("7.2.4", 1, 1));
        aof = new AppendOnlyFile(
                engine.env(),
                engine.dataset(),
                engine.execution(),
                engine.role(),
                engine.conditions(),
                engine.commands(),
                engine.callListeners(),
                engine.clients(),
                engine.inProcessCalls(),
                snapshotWriter,
                saving,
                disk,
                AofFormat.PLAIN,
                () -> {});
        checkpoints = new Checkpoints(
                engine.env(),
                engine.dataset(),
                engine.execution(),
                disk,
                new OffHeapConfig(blobs.opener(), 1 << 20, tailBytes),
                aof,
                () -> RdbInfo.of("7.2.4", 1, 1),
                () -> false);
        Checkpoints.Restored restored = checkpoints.load(line -> {});
        loadedCheckpoint = restored != null;
        DatasetLoader load = restored == null ? aof.start(line -> {}) : restored.tail();
        assertThat(load == null || load.load(Long.MAX_VALUE)).isTrue();
        if (restored != null && load == null) {
            aof.startFromMemory();
        }
        checkpoints.start();
        client = fixture.client();
    }

    String call(String line) {
        String reply = client.call(line);
        return reply.substring(0, reply.length() - "\\r\\n".length());
    }
}
