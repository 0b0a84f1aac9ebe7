package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.admin.ServerHost;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.port.disk.Disk;
import org.jspecify.annotations.Nullable;

/** Provides a sentinel's process ID and its ACL file, which is looked up in the same way as a data node's. */
record SentinelHost(ProcessControl control, Disk disk) implements ServerHost {
    @Override
    public long processId() {
        return control.processId();
    }

    @Override
    public boolean isProcess() {
        return control.isProcess();
    }

    @Override
    public byte @Nullable [] readFile(String name) {
        byte[] local = control.isProcess() ? null : disk.read(name);
        return local != null ? local : control.readFile(name);
    }

    @Override
    public void writeFile(String name, byte[] content) {
        if (control.isProcess()) {
            control.writeFile(name, content);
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
}
