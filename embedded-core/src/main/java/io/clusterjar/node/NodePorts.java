package io.clusterjar.node;

import io.clusterjar.base.Memory;
import io.clusterjar.net.Net;
import io.clusterjar.persistence.Disk;
import io.clusterjar.time.Clock;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;

/** The six ports through which a node reaches its environment. */
public record NodePorts(Clock clock, Timers timers, RandomSource random, Net net, Disk disk, Memory memory) {
    /** Creates ports without a memory limit. */
    public NodePorts(Clock clock, Timers timers, RandomSource random, Net net, Disk disk) {
        this(clock, timers, random, net, disk, Memory.UNLIMITED);
    }
}
