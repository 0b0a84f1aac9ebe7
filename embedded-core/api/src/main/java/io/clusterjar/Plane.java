package io.clusterjar;

import io.clusterjar.engine.port.net.StreamPlane;
import java.util.Set;

/**
 * A type of network traffic. A fault can be restricted to some planes, for example to replication only.
 *
 * @since 0.1.0
 */
public enum Plane {
    /** Client connections, including those that a node opens for {@code MIGRATE}. */
    CLIENT(StreamPlane.CLIENT),
    /** The cluster bus. */
    BUS(StreamPlane.BUS),
    /** The replication link between a replica and its master. */
    REPLICATION(StreamPlane.REPLICATION);

    private final StreamPlane internal;

    Plane(StreamPlane internal) {
        this.internal = internal;
    }

    static Plane of(StreamPlane plane) {
        return switch (plane) {
            case CLIENT -> CLIENT;
            case BUS -> BUS;
            case REPLICATION -> REPLICATION;
        };
    }

    static StreamPlane[] internal(Set<Plane> planes) {
        return planes.stream().map(plane -> plane.internal).toArray(StreamPlane[]::new);
    }
}
