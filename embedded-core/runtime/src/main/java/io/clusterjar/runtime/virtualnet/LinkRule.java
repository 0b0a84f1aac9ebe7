package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.time.RandomSource;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a fault on one link. A lambda defines a delay; {@link LinkRules} has the built-in rules. Each instance
 * belongs to one link. Delays are computed on the receiver's loop and may keep state. Cuts are also queried on the
 * sender's loop and must be thread-safe.
 */
@FunctionalInterface
public interface LinkRule {
    long NEVER = Long.MAX_VALUE;

    /**
     * Returns the delay for a segment sent now. The delays of all rules add up, and segments are never reordered.
     *
     * @param lengthBytes 0 for a segment that opens or closes a stream
     * @param nowNs network time
     */
    long delayNs(int lengthBytes, long nowNs);

    /** Returns the cut at {@code nowNs}, or null if there is none. */
    default @Nullable LinkCut cut(long nowNs) {
        return null;
    }

    /** Returns the network time at which the current cut expires, or {@link #NEVER}. */
    default long cutEndsNs(long nowNs) {
        return NEVER;
    }

    /**
     * Returns the longest time for which this rule is certain to hold up data, or {@link #NEVER} for a lasting cut.
     * Delays that depend on chance or on the traffic do not count.
     */
    default long stallNs() {
        return 0;
    }

    /**
     * Returns the rule for one connection on this link: this rule, unless it keeps state for each connection.
     *
     * @param connection identifies the connection; the same object for both directions
     */
    default LinkRule forConnection(Object connection, long nowNs) {
        return this;
    }

    /** Returns the earliest network time at which more data may be delivered. */
    default long nextPieceNs() {
        return Long.MIN_VALUE;
    }

    /** Returns the most bytes that may be delivered at once. A result of 0 closes the connection. */
    default long maxPieceBytes() {
        return Long.MAX_VALUE;
    }

    /** Called on the receiver's loop when data is delivered. */
    default void onDelivered(int lengthBytes, long nowNs) {}

    /**
     * Called on the receiver's loop when the receiving end of {@code link} starts or stops sending keepalive probes.
     *
     * @param idleNs the idle time after which it sends a probe, or {@link #NEVER}
     */
    default void onKeepAlive(LinkId link, long idleNs, long nowNs) {}

    /** Returns the network time at which the connection is lost for good unless it carries data, or {@link #NEVER}. */
    default long dropAtNs() {
        return NEVER;
    }

    /** Creates the rule for each link. */
    @FunctionalInterface
    interface Factory {
        /**
         * Returns the rule for {@code link}.
         *
         * @param random a source that is private to this fault and link
         * @param nowNs network time at which the rule starts
         */
        LinkRule forLink(LinkId link, RandomSource random, long nowNs);

        /** Called once the rules of all connections that are open at the injection have been created. */
        default void onApplied() {}

        /** Returns true if the rules override {@link LinkRule#forConnection}. */
        default boolean isPerConnection() {
            return false;
        }

        /**
         * Returns how long after an event its traffic can still have effects under this rule. A clock advance does not
         * skip that time. The default, {@link #NEVER}, prevents skipping: it suits rules whose effects depend on
         * chance, on the time or on the amount of heartbeat traffic.
         */
        default long settlingNs() {
            return NEVER;
        }
    }
}
