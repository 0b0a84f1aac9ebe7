package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.time.RandomSource;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a fault on one link. A lambda defines a delay; {@link LinkRules} has the built-in rules. Each instance
 * belongs to one link. Delays are computed on the receiver's loop and may keep state. Cuts are also queried on the
 * sender's loop and must be stateless.
 */
@FunctionalInterface
public interface LinkRule {
    long NEVER = Long.MAX_VALUE;

    /**
     * Returns the delay for a segment sent now. The delays of all rules add up, and segments are never reordered.
     *
     * @param lengthBytes 0 for a segment that opens or closes a stream
     * @param nowNs base time
     */
    long delayNs(int lengthBytes, long nowNs);

    /** Returns the cut at {@code nowNs}, or null if there is none. */
    default @Nullable LinkCut cut(long nowNs) {
        return null;
    }

    /** Returns the base time at which the current cut expires, or {@link #NEVER}. */
    default long cutEndsNs(long nowNs) {
        return NEVER;
    }

    /** Creates the rule for each link. */
    @FunctionalInterface
    interface Factory {
        /**
         * Returns the rule for {@code link}.
         *
         * @param random a source that is private to this fault and link
         * @param nowNs base time at which the rule starts
         */
        LinkRule forLink(LinkId link, RandomSource random, long nowNs);
    }
}
