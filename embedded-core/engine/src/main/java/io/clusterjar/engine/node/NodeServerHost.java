package io.clusterjar.engine.node;

import io.clusterjar.engine.admin.ServerHost;
import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.replication.Replication;
import org.jspecify.annotations.Nullable;

/** Gives server commands such as {@code DEBUG} and {@code CONFIG} access to the node's subsystems and process. */
record NodeServerHost(
        ProcessControl process,
        Replication replication,
        RdbPersistence saving,
        AppendOnlyFile aof,
        @Nullable ClusterAgent cluster,
        Disk disk)
        implements ServerHost {
    @Override
    public void crash() {
        process.crash();
    }

    @Override
    public void sleep(long durationMs) {
        process.sleep(durationMs);
    }

    @Override
    public void reload(boolean save, boolean flush, boolean merge) {
        if (!saving.reload(save, flush, merge)) {
            process.crash();
        }
    }

    @Override
    public void loadAof() {
        if (!aof.reload()) {
            throw new CommandError("ERR Error trying to load the AOF files, check server logs.");
        }
    }

    @Override
    public void changeReplicationId() {
        replication.changeId();
    }

    @Override
    public boolean isProcess() {
        return process.isProcess();
    }

    @Override
    public byte @Nullable [] readFile(String name) {
        byte[] own = process.isProcess() ? null : disk.read(name);
        return own != null ? own : process.readFile(name);
    }

    @Override
    public void writeFile(String name, byte[] content) {
        if (process.isProcess()) {
            process.writeFile(name, content);
        } else {
            disk.replace(name, content);
        }
    }

    @Override
    public void deletePrivateFile(String name) {
        if (disk.isInMemory()) {
            disk.delete(name);
        }
    }

    @Override
    public long processId() {
        return process.processId();
    }

    @Override
    public void dropPackets(int type) {
        if (cluster != null) {
            cluster.links().dropPackets(type);
        }
    }

    @Override
    public void killLinks(String nodeId, String direction) {
        if (cluster == null) {
            ServerHost.super.killLinks(nodeId, direction);
        } else {
            cluster.links().kill(nodeId, direction);
        }
    }
}
