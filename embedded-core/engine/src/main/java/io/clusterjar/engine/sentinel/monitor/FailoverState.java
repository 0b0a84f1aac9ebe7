package io.clusterjar.engine.sentinel.monitor;

import java.util.Locale;

/** The phases of a failover, in order. */
enum FailoverState {
    NONE,
    /** Waiting for this sentinel to be elected leader. */
    WAIT_START,
    SELECT_SLAVE,
    /** Waiting for a connection to the selected replica. */
    SEND_SLAVEOF_NOONE,
    /** Waiting for the selected replica to report the master role. */
    WAIT_PROMOTION,
    /** Pointing the other replicas at the new master. */
    RECONF_SLAVES,
    UPDATE_CONFIG;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
