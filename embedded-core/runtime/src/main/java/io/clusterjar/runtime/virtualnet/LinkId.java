package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.StreamPlane;
import org.jspecify.annotations.Nullable;

/**
 * One direction between two endpoints on one plane. Fault rules are created per link.
 *
 * @param from the sending endpoint
 * @param to the receiving endpoint
 */
public record LinkId(String from, String to, StreamPlane plane) {
    // Written out, because linking a record's generated methods takes a new JVM about 30 ms.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LinkId that && from.equals(that.from) && to.equals(that.to) && plane == that.plane;
    }

    @Override
    public int hashCode() {
        return (from.hashCode() * 31 + to.hashCode()) * 31 + plane.ordinal();
    }

    @Override
    public String toString() {
        return from + ">" + to + "/" + plane;
    }
}
