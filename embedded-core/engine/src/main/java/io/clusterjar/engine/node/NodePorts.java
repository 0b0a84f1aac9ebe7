package io.clusterjar.engine.node;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;

/** The six ports through which a node reaches its environment. */
public record NodePorts(Clock clock, Timers timers, RandomSource random, Net net, Disk disk, Memory memory) {
    /** Creates ports without a memory limit. */
    public NodePorts(Clock clock, Timers timers, RandomSource random, Net net, Disk disk) {
        this(clock, timers, random, net, disk, Memory.UNLIMITED);
    }
}
