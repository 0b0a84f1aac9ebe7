package io.clusterjar.engine.sentinel.monitor;

import org.jspecify.annotations.Nullable;

/** A monitored master, replica or sentinel ({@code sentinelRedisInstance}). */
public abstract sealed class MonitoredInstance permits MonitoredServer, KnownSentinel {
    final String name;
    InstanceAddress address;
    InstanceLink link;

    @Nullable
    String runId;

    long downAfterMs;
    long lastPublishMs;
    boolean subjectivelyDown;

    long subjectivelyDownSinceMs;
    /** True if {@code SCRIPT KILL} was sent after a {@code BUSY} reply. */
    boolean scriptKillSent;
    /** True once the instance is no longer monitored. Late replies are ignored. */
    boolean released;

    MonitoredInstance(String name, InstanceAddress address, long downAfterMs, long nowMs) {
        this.name = name;
        this.address = address;
        this.downAfterMs = downAfterMs;
        link = new InstanceLink(nowMs);
        lastPublishMs = nowMs;
    }

    /** Returns a master's name, a replica's address or a sentinel's ID. */
    public String name() {
        return name;
    }

    public long downAfterMs() {
        return downAfterMs;
    }

    public InstanceAddress address() {
        return address;
    }

    /** Returns true if the instance is subjectively down. */
    public boolean isDown() {
        return subjectivelyDown;
    }

    public boolean isDisconnected() {
        return link.disconnected;
    }

    /** Returns {@code master}, {@code slave} or {@code sentinel}. */
    abstract String type();

    /** Returns the master that this instance belongs to. A master returns itself. */
    public abstract MonitoredMaster master();

    void release() {
        released = true;
        link.release();
    }
}
