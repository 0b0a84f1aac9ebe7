package io.clusterjar.edge;

import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.runtime.NodeRuntime;

/** Gives the tests of other packages the machine behind a handle. */
public final class Machines {
    private Machines() {}

    public static Machine of(EdgeRedis edge) {
        return edge.machine();
    }

    public static NodeRuntime runtimeOf(EdgeRedis edge) {
        return edge.machine().deployment().launcher().runtime();
    }
}
