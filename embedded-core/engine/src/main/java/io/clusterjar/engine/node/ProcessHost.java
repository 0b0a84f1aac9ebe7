package io.clusterjar.engine.node;

import io.clusterjar.engine.admin.ServerHost;
import io.clusterjar.engine.port.disk.Disk;
import org.jspecify.annotations.Nullable;

/** The process ID and file access that data nodes and sentinels share. An embedded node looks on its own disk first. */
public interface ProcessHost extends ServerHost {
    ProcessControl process();

    Disk disk();

    @Override
    default long processId() {
        return process().processId();
    }

    @Override
    default boolean isProcess() {
        return process().isProcess();
    }

    @Override
    default byte @Nullable [] readFile(String name) {
        byte[] own = process().isProcess() ? null : disk().read(name);
        return own != null ? own : process().readFile(name);
    }

    @Override
    default void writeFile(String name, byte[] content) {
        if (process().isProcess()) {
            process().writeFile(name, content);
        } else {
            disk().replace(name, content);
        }
    }

    @Override
    default void deletePrivateFile(String name) {
        if (disk().isInMemory()) {
            disk().delete(name);
        }
    }
}
