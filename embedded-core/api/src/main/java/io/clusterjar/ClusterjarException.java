package io.clusterjar;

import org.jspecify.annotations.Nullable;

/**
 * Base class of the exceptions that report the state of a deployment: a node is down, a slot has no owner, a wait timed
 * out, the deployment is closed.
 *
 * <p>It does not cover every failure:
 *
 * <ul>
 *   <li>An invalid argument throws {@link IllegalArgumentException}, and a null argument {@link NullPointerException}.
 *   <li>Some state errors, such as an interrupted wait, throw a plain {@link IllegalStateException}. Catch that
 *       superclass to handle all of them.
 *   <li>An operation that needs real time, such as {@link ClusterClock#freeze()}, throws
 *       {@link UnsupportedOperationException} in virtual time.
 * </ul>
 *
 * @since 0.1.0
 */
public class ClusterjarException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Set by {@code InlineState.replaceMessage}. */
    private volatile @Nullable String replacedMessage;

    /** Creates an exception with a message. */
    public ClusterjarException(@Nullable String message) {
        this(message, null);
    }

    /** Creates an exception with a message and an optional cause. */
    public ClusterjarException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns the message. If it lists the nodes, the report of a failed test replaces that list. */
    @Override
    public @Nullable String getMessage() {
        String replaced = replacedMessage;
        return replaced == null ? super.getMessage() : replaced;
    }
}
