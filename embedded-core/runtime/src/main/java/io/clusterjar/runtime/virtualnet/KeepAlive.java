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

    /**
     * Returns the settings that apply with {@code TCP_USER_TIMEOUT}. Linux then ignores the number of probes, and ends
     * the connection at the first repetition that is due after that timeout.
     *
     * @param userTimeoutNs 0 if the option is not set
     */
    KeepAlive withUserTimeout(long userTimeoutNs) {
        if (userTimeoutNs == 0) {
            return this;
        }
        long count = Math.ceilDiv(userTimeoutNs - idleNs, intervalNs);
        return new KeepAlive(idleNs, intervalNs, Math.clamp(count, 1, Integer.MAX_VALUE));
    }

    /** Returns the time until the next probe, when the peer has been silent for {@code silentNs}. */
    long untilProbeNs(long silentNs) {
        return silentNs <= idleNs ? idleNs - silentNs : Math.floorMod(idleNs - silentNs, intervalNs);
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
