package io.clusterjar.search.expression;

/** A failure to evaluate an expression for one document or row. The message is the text of the error reply. */
public final class ExpressionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean missingProperty;

    ExpressionException(String message) {
        this(message, false);
    }

    private ExpressionException(String message, boolean missingProperty) {
        super(message, null, false, false);
        this.missingProperty = missingProperty;
    }

    static ExpressionException missing(String property) {
        return new ExpressionException(
                "Could not find the value for a parameter name, consider using EXISTS if applicable for " + property,
                true);
    }

    /** Returns true if the expression read a property that has no value. */
    public boolean isMissingProperty() {
        return missingProperty;
    }

    /** Returns the text of the error reply. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
