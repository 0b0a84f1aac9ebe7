package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.node.ProcessHost;
import io.clusterjar.engine.port.disk.Disk;

/** Provides a sentinel's process ID and its ACL file. */
record SentinelHost(ProcessControl process, Disk disk) implements ProcessHost {}
