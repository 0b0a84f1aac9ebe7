package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.StreamPlane;

/**
 * One direction between two endpoints on one plane. Fault rules are created per link.
 *
 * @param from the sending endpoint
 * @param to the receiving endpoint
 */
public record LinkId(String from, String to, StreamPlane plane) {
    @Override
    public String toString() {
        return from + ">" + to + "/" + plane;
    }
}
