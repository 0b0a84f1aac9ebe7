package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.command.generic.GenericCommands;
import io.clusterjar.engine.aof.AppendOnlyFile;
import io.clusterjar.engine.cellar.Checkpoints;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.engine.saving.Loading;
import io.clusterjar.engine.saving.Saving;
import io.clusterjar.engine.server.EngineCommands;
import io.clusterjar.persistence.Annex;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.MemoryBlobs;
import io.clusterjar.persistence.RdbInfo;
import java.util.List;

/** A simulated server process with an AOF and checkpoints. It loads the files that the previous process left. */
final class EngineLife {
    final EngineFixture world = new EngineFixture(List.of("appendonly=yes"), new GenericCommands());
    final EngineFixture.Client client;
    final AppendOnlyFile log;
    final Checkpoints checkpoints;
    /** True if the process loaded a checkpoint instead of replaying the whole AOF. */
    final boolean beganAtACheckpoint;

    /** Starts a process that writes a checkpoint whenever the AOF has grown by {@code tailBytes}. */
    EngineLife(Disk disk, MemoryBlobs blobs, long tailBytes) {
        Engine engine = world.engine();
        new EngineCommands(engine).users().load(); // registers SELECT
        Child child = new Child(engine, world.config());
        Loading loading = new Loading(engine, world.config());
        Saving saving = new Saving(engine, child, loading, world.config(), disk, () -> RdbInfo.of("7.2.4", 1, 1));
        log = new AppendOnlyFile(engine, child, saving, disk, () -> {});
        checkpoints = new Checkpoints(
                engine,
                disk,
                new Annex(blobs.opener(), 1 << 20, tailBytes),
                log,
                () -> RdbInfo.of("7.2.4", 1, 1),
                () -> false);
        Checkpoints.Restored restored = checkpoints.load(line -> {});
        beganAtACheckpoint = restored != null;
        Load load = restored == null ? log.start(line -> {}) : restored.tail();
        assertThat(load == null || load.load(Long.MAX_VALUE)).isTrue();
        if (restored != null && load == null) {
            log.startAnew();
        }
        checkpoints.start();
        client = world.client();
    }

    String call(String line) {
        String reply = client.call(line);
        return reply.substring(0, reply.length() - "\\r\\n".length());
    }
}
