package io.clusterjar.runtime.virtualnet;

/**
 * TCP keepalive settings.
 *
 * @param idleNs idle time before the first probe
 * @param intervalNs time between probes
 * @param probes unanswered probes after which the connection times out
 */
public record KeepAlive(long idleNs, long intervalNs, int probes) {
    long timeoutNs() {
        return idleNs + intervalNs * probes;
    }
}
