package io.clusterjar;

import io.clusterjar.engine.port.net.StreamPlane;

/**
 * A type of network traffic. A fault can be restricted to some planes, for example to replication only.
 *
 * @since 0.1.0
 */
public enum Plane {
    /**
     * Client connections. They include those that a node opens for {@code MIGRATE}, and the links of a sentinel to
     * nodes and to other sentinels.
     */
    CLIENT,
    /** The cluster bus. Sentinels do not use it. */
    BUS,
    /** The replication link between a replica and its master. */
    REPLICATION;

    static Plane of(StreamPlane plane) {
        return switch (plane) {
            case CLIENT -> CLIENT;
            case BUS -> BUS;
            case REPLICATION -> REPLICATION;
        };
    }
}
