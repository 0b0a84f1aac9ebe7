package io.clusterjar.sentinel;

import io.clusterjar.engine.server.ServerHost;
import io.clusterjar.node.NodeLife;
import io.clusterjar.persistence.Disk;
import org.jspecify.annotations.Nullable;

/** Provides a sentinel's process ID and its ACL file, which is looked up in the same way as a data node's. */
record SentinelHost(NodeLife life, Disk disk) implements ServerHost {
    @Override
    public long processId() {
        return life.processId();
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
}
