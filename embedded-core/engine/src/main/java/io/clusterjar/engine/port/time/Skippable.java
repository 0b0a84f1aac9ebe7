package io.clusterjar.engine.port.time;

/**
 * A node, or a part of one, that lets a clock advance skip idle time instead of running every heartbeat. It is
 * registered with {@link Timers#allowSkipping}.
 *
 * <p>During a skip the node's {@link Clock} jumps, while {@link Clock#heartbeat() heartbeat time} is paused. A skip
 * never passes an ordinary timer. This interface reports the deadlines that have no timer, because a cron polls for
 * them.
 *
 * <p>All methods are called between iterations, with all event loops stopped. The queries must not change observable
 * state. Durations are in the node's own time.
 */
public interface Skippable {
    /** The result of {@link #idleForMs} while every heartbeat must run. */
    long NOT_NOW = 0;

    /** The result of {@link #idleForMs} if there is no deadline. */
    long NO_DEADLINE = Long.MAX_VALUE;

    /**
     * Returns the time until the next observable deadline, such as the expiry of a key. A lower bound is sufficient.
     * Called only after the deployment has settled, and not while the node is paused.
     *
     * @return {@link #NO_DEADLINE} if there is none; {@link #NOT_NOW} or less if work is due or in progress
     */
    long idleForMs();

    /** Returns how long {@link #stateVersion} must stay unchanged until every timeout that a change started is over. */
    long settlingMs();

    /**
     * Returns a counter or hash that changes with topology, roles, suspicions and link states, but not with heartbeats,
     * expiry or retries that have no effect. It is sampled about once per second of a long advance.
     */
    long stateVersion();

    /** Returns the period of the node's cron. A skip is a multiple of it, which preserves the cron's phase. */
    default long periodMs() {
        return 1000;
    }

    /** Called after a skip, also on a paused node. The clock already shows the new time. Must not send anything. */
    default void onSkipped(long skippedMs) {}
}
