package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.StreamPlane;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The links that a fault applies to, including links created later.
 *
 * @param from the sending endpoints
 * @param to the receiving endpoints
 * @param bothWays true to include the reverse direction
 */
public record Links(Endpoints from, Endpoints to, Set<StreamPlane> planes, boolean bothWays) {
    public Links {
        if (planes.isEmpty()) {
            throw new IllegalArgumentException("planes=[] must contain at least one plane");
        }
        planes = Collections.unmodifiableSet(EnumSet.copyOf(planes));
    }

    /** Selects all planes in both directions. */
    public static Links between(Endpoints a, Endpoints b) {
        return new Links(a, b, EnumSet.allOf(StreamPlane.class), true);
    }

    /** Selects all planes in both directions. */
    public static Links between(String a, String b) {
        return between(Endpoints.of(a), Endpoints.of(b));
    }

    public static Links all() {
        return between(Endpoints.all(), Endpoints.all());
    }

    /** Restricts the selection to the direction from {@code from} to {@code to}. */
    public Links oneWay() {
        return new Links(from, to, planes, false);
    }

    public Links on(StreamPlane... only) {
        return new Links(from, to, EnumSet.copyOf(Arrays.asList(only)), bothWays);
    }

    @Override
    public String toString() {
        return from + (bothWays ? " <> " : " > ") + to + " on " + planes;
    }
}
