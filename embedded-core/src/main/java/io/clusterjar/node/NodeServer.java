package io.clusterjar.node;

import io.clusterjar.cluster.ClusterAgent;
import io.clusterjar.command.CommandError;
import io.clusterjar.engine.aof.AppendOnlyFile;
import io.clusterjar.engine.saving.Saving;
import io.clusterjar.engine.server.ServerHost;
import io.clusterjar.persistence.Disk;
import io.clusterjar.replication.Replication;
import org.jspecify.annotations.Nullable;

/** Gives server commands such as {@code DEBUG} and {@code CONFIG} access to the node's subsystems and process. */
record NodeServer(
        NodeLife life,
        Replication replication,
        Saving saving,
        AppendOnlyFile log,
        @Nullable ClusterAgent cluster,
        Disk disk)
        implements ServerHost {
    @Override
    public void crash() {
        life.crash();
    }

    @Override
    public void sleep(long durationMs) {
        life.sleep(durationMs);
    }

    @Override
    public void reload(boolean save, boolean flush, boolean merge) {
        if (!saving.reload(save, flush, merge)) {
            life.crash();
        }
    }

    @Override
    public void loadLog() {
        if (!log.reload()) {
            throw new CommandError("ERR Error trying to load the AOF files, check server logs.");
        }
    }

    @Override
    public void changeReplicationId() {
        replication.changeId();
    }

    @Override
    public boolean isProcess() {
        return life.isProcess();
    }

    @Override
    public byte @Nullable [] readFile(String name) {
        byte[] own = life.isProcess() ? null : disk.read(name);
        return own != null ? own : life.readFile(name);
    }

    @Override
    public void writeFile(String name, byte[] content) {
        if (life.isProcess()) {
            life.writeFile(name, content);
        } else {
            disk.replace(name, content);
        }
    }

    @Override
    public void forgetFile(String name) {
        if (disk.isInMemory()) {
            disk.delete(name);
        }
    }

    @Override
    public long processId() {
        return life.processId();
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
