package io.clusterjar.runtime.virtualnet;

/** The effect of a pending timer on a clock advance that skips idle time. */
public enum SkipPolicy {
    /** The timer is in heartbeat time, so a skip postpones it. */
    POSTPONE,
    /** The timer is observable, so a skip ends before it. */
    END_BEFORE,
    /** The timer is observable and depends on timestamps in heartbeat time, so it prevents any skip. */
    PREVENT
}
