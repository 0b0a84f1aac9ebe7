package io.clusterjar.assertj;

/**
 * A marker for assertion messages that already contain the deployment state.
 *
 * @deprecated An implementation detail without replacement. The assertions no longer use this heading.
 * @since 0.1.0
 */
@Deprecated
public final class StateInMessage {
    /** The former heading of the deployment state. */
    public static final String TITLE = "when this was asserted, Redis stood so:";

    private StateInMessage() {}
}
