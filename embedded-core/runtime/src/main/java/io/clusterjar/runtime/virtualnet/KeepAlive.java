package io.clusterjar.runtime.virtualnet;

import org.jspecify.annotations.Nullable;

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

    // Written out, because linking a record's generated methods takes a new JVM about 30 ms.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeepAlive that
                && idleNs == that.idleNs
                && intervalNs == that.intervalNs
                && probes == that.probes;
    }

    @Override
    public int hashCode() {
        return (Long.hashCode(idleNs) * 31 + Long.hashCode(intervalNs)) * 31 + probes;
    }
}
