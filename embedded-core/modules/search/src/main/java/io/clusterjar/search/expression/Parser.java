package io.clusterjar.search.expression;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Lexer.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses one expression by precedence climbing. Only {@code ^} associates to the right. */
final class Parser {
    private final String source;
    private final Lexer lexer;
    private final Set<String> properties = new LinkedHashSet<>();
    private boolean readsMatchedTerms;
    private int depth;

    /** The error for the first bare word. A syntax error anywhere takes precedence. */
    private @Nullable String symbolError;

    Parser(String source, boolean isStored) {
        this.source = source;
        this.lexer = new Lexer(source, isStored);
    }

    Expression parse() {
        Node root = chain(null);
        expect(Kind.END);
        if (symbolError != null) {
            throw new SearchError(ErrorCode.EXPR, symbolError);
        }
        return new Expression(source, root, List.copyOf(properties), readsMatchedTerms);
    }

    /** Parses the right operand of an operator, or a whole expression if that is null. */
    private Node chain(@Nullable Operator after) {
        int lowest = after == null ? 0 : after.precedence + (after == Operator.POWER ? 0 : 1);
        Node first = operand(after);
        List<Node.Link> links = new ArrayList<>();
        for (Operator next = lexer.operator(); next != null && next.precedence >= lowest; next = lexer.operator()) {
            lexer.advance();
            links.add(new Node.Link(next, nested(next)));
        }
        return links.isEmpty() ? first : new Node.Chain(first, links);
    }

    private Node nested(@Nullable Operator after) {
        descend();
        Node node = chain(after);
        depth--;
        return node;
    }

    private void descend() {
        if (++depth > Expression.MAX_DEPTH) {
            throw new CommandError("The expression is nested deeper than the limit of " + Expression.MAX_DEPTH);
        }
    }

    private Node operand(@Nullable Operator after) {
        String text = lexer.text();
        if (accept(Kind.NUMBER)) {
            return new Node.Literal(Datum.of(Double.parseDouble(text.replace(Lexer.INFINITY, "Infinity"))));
        } else if (accept(Kind.STRING)) {
            return new Node.Literal(Datum.of(text));
        } else if (accept(Kind.PROPERTY)) {
            properties.add(text);
            return new Node.Property(text);
        } else if (accept(Kind.SYMBOL)) {
            return accept(Kind.OPEN) ? invocation(text) : symbol(text, after);
        } else if (accept(Kind.NOT)) {
            descend();
            Node child = operand(null);
            depth--;
            return new Node.Not(child);
        }
        expect(Kind.OPEN);
        Node inner = nested(null);
        expect(Kind.CLOSE);
        return inner;
    }

    private Node symbol(String name, @Nullable Operator after) {
        if (symbolError == null && !name.equals("NULL")) {
            symbolError = after != null && after.isPredicate()
                    ? "Missing (or badly formatted) value for expr->pred.right"
                    : "Unknown symbol '" + name + "'";
        }
        return new Node.Literal(Datum.NULL);
    }

    private Node invocation(String name) {
        List<Node> arguments = new ArrayList<>();
        if (!accept(Kind.CLOSE)) {
            do {
                arguments.add(nested(null));
            } while (accept(Kind.COMMA));
            expect(Kind.CLOSE);
        }
        Function function = Function.resolve(name, arguments.size());
        readsMatchedTerms |= function == Function.MATCHED_TERMS;
        return new Node.Invocation(function, arguments);
    }

    private boolean accept(Kind kind) {
        boolean matches = lexer.kind() == kind;
        if (matches) {
            lexer.advance();
        }
        return matches;
    }

    private void expect(Kind kind) {
        if (!accept(kind)) {
            throw lexer.syntaxError();
        }
    }
}
