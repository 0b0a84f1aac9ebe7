package io.clusterjar.check;

import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of one key, for {@link LinearizabilityChecker}. {@link Models} has the built-in ones.
 *
 * @param <S> the type of the key's state; must be immutable and implement {@code equals} and {@code hashCode} by value
 * @since 0.1.0
 */
public interface Model<S> {
    /** {@return the state before the first operation} */
    S initial();

    /**
     * Applies an operation to a state.
     *
     * @param state the state before the operation
     * @param operation the operation; its result is meaningful only if its outcome is {@link Outcome#OK}
     * @return the new state, or null if a correct store could not have returned this result
     */
    @Nullable
    S step(S state, Operation operation);

    /**
     * Tests whether this model supports a kind of operation. The checker ignores unsupported kinds.
     *
     * @param kind the kind
     * @return true if it is supported
     */
    boolean knows(Kind kind);
}
