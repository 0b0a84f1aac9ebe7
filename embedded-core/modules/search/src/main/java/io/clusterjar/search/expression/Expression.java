package io.clusterjar.search.expression;

import io.clusterjar.engine.command.CommandError;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A parsed expression of APPLY or FILTER. Immutable. */
public final class Expression {
    /** The longest source text. */
    public static final int MAX_LENGTH_BYTES = 64 * 1024;

    /** The deepest nesting of parentheses, calls and operands. A chain such as {@code a || b || c} does not nest. */
    public static final int MAX_DEPTH = 128;

    /** The longest string that {@code format} or {@code timefmt} produces, and that {@code split} divides. */
    public static final int MAX_STRING_BYTES = 1024 * 1024;

    /** The most work for one document or row. A step is one operand, or 16 bytes of one. */
    public static final long MAX_STEPS = 10_000_000;

    /** The most terms that {@code matched_terms} returns. */
    public static final int MAX_MATCHED_TERMS = 100;

    /** The document or row that an expression reads. */
    public interface Scope {
        /** Returns the value of a property, named without its {@code @}, or null if it is absent. */
        @Nullable
        Datum property(String name);

        /** Returns the terms of the query that the document contains. */
        default List<String> matchedTerms() {
            return List.of();
        }
    }

    private final String source;
    private final Node root;
    private final List<String> properties;
    private final boolean readsMatchedTerms;

    Expression(String source, Node root, List<String> properties, boolean readsMatchedTerms) {
        this.source = source;
        this.root = root;
        this.properties = properties;
        this.readsMatchedTerms = readsMatchedTerms;
    }

    /**
     * Parses an expression.
     *
     * @throws CommandError if the text is invalid or exceeds a limit
     */
    public static Expression parse(String source) {
        return parse(source, false);
    }

    /** Parses the filter of an index, which stored data can have in the form {@code @n+1}. */
    public static Expression parseStored(String source) {
        return parse(source, true);
    }

    private static Expression parse(String source, boolean isStored) {
        if (source.length() > MAX_LENGTH_BYTES) {
            throw new CommandError("The expression is longer than the limit of " + MAX_LENGTH_BYTES + " bytes");
        }
        return new Parser(source, isStored).parse();
    }

    /** Returns the text that was parsed. */
    public String source() {
        return source;
    }

    /** Returns the names of the properties that the expression reads, in the order of their first use. */
    public List<String> properties() {
        return properties;
    }

    /** Returns true if the expression calls {@code matched_terms}. */
    public boolean readsMatchedTerms() {
        return readsMatchedTerms;
    }

    /**
     * Evaluates the expression.
     *
     * @throws ExpressionException if a property is absent, a value has the wrong type or a limit is exceeded
     */
    public Datum evaluate(Scope scope) {
        return evaluate(scope, _ -> {});
    }

    /** Evaluates the expression as part of a larger request, and reports the steps to that request's budget. */
    public Datum evaluate(Scope scope, LongConsumer requestWork) {
        return root.evaluate(new Evaluation(scope, requestWork));
    }
}
