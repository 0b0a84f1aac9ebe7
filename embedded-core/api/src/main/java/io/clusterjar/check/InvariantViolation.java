package io.clusterjar.check;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an {@link Invariant} does not hold.
 *
 * @since 0.1.0
 */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String invariant;

    /**
     * Creates a violation.
     *
     * @param invariant the name of the invariant
     * @param message a description of the violation
     */
    public InvariantViolation(String invariant, String message) {
        this(invariant, message, null);
    }

    /**
     * Creates a violation with a cause.
     *
     * @param invariant the name of the invariant
     * @param message a description of the violation
     * @param cause the cause, or null
     */
    public InvariantViolation(String invariant, String message, @Nullable Throwable cause) {
        super(message, cause);
        Objects.requireNonNull(invariant, "invariant");
        Objects.requireNonNull(message, "message");
        this.invariant = invariant;
    }

    /** {@return the name of the violated invariant} */
    public String invariant() {
        return invariant;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the invariant's name is more useful than the class name
    public String toString() {
        return invariant + ": " + getMessage();
    }
}
