package io.clusterjar.search.query;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.query.Lexeme.Kind;
import io.clusterjar.search.schema.FieldMask;
import io.clusterjar.search.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the operators of a query. A part that holds only stop words is null and drops out of its parent.
 *
 * <p>From dialect 2, prefixes bind tightest, then intersection, then {@code |}. In dialect 1, a run of words is one
 * operand, {@code |} binds tighter than intersection, a field covers the union that follows, and {@code -} and
 * {@code ~} cover everything up to the next such operator.
 */
final class QueryParser {

    private final TokenReader tokens;
    private final WordParser words;
    private final FieldClauseParser fieldClauses;
    private final VectorParser vectors;
    private int depth;
    /** The number of field clauses so far. */
    private int fields;

    /** Whether a field prefix is open. From dialect 2, no other field can occur inside it. */
    private boolean isInField;

    QueryParser(TokenReader tokens, Schema schema, boolean keepsStopWords) {
        this.tokens = tokens;
        FieldResolver resolver = new FieldResolver(schema, tokens.isDialect1());
        words = new WordParser(tokens, schema, keepsStopWords);
        vectors = new VectorParser(tokens, resolver);
        fieldClauses = new FieldClauseParser(tokens, resolver, words, vectors);
    }

    Node parse() {
        Node root = null;
        if (acceptStar()) {
            root = new Node(Operator.ALL);
        } else if (!tokens.at(Kind.END)) {
            root = expression();
        }
        if (!tokens.isDialect1() && tokens.accept(Kind.ARROW)) {
            root = vectors.knn(root == null || root.is(Operator.ALL) ? null : root);
            while (tokens.accept(Kind.ARROW)) {
                Attributes.parse(tokens, root);
            }
        }
        tokens.expect(Kind.END);
        return root == null ? new Node(Operator.NONE) : root;
    }

    private boolean acceptStar() {
        int parentheses = 0;
        while (!tokens.isDialect1() && tokens.peek(parentheses).is(Kind.OPEN)) {
            parentheses++;
        }
        if (!tokens.peek(parentheses).is(Kind.STAR)) {
            return false;
        }
        for (int i = 0; i <= parentheses; i++) {
            tokens.next();
        }
        for (int i = 0; i < parentheses; i++) {
            tokens.expect(Kind.CLOSE);
        }
        return true;
    }

    private @Nullable Node expression() {
        return tokens.isDialect1() ? sequence(Kind.END) : union();
    }

    private @Nullable Node union() {
        int fieldsBefore = fields;
        Node union = tokens.isDialect1() ? operand() : intersection(false);
        for (int parsed = 1; tokens.accept(Kind.OR); parsed++) {
            // After two alternatives without a field, Redis' grammar expects more of that kind.
            boolean isOfText = parsed > 1 && fields == fieldsBefore;
            union = join(Operator.OR, union, tokens.isDialect1() ? operand() : intersection(isOfText));
        }
        return union;
    }

    /** Parses an intersection of dialect 1 that follows an operator, or {@code END} for none. */
    private @Nullable Node sequence(Kind operator) {
        Node all = union();
        while (atOperand() && !tokens.at(operator) && !(operator == Kind.MINUS && tokens.at(Kind.TILDE))) {
            all = join(Operator.AND, all, union());
        }
        return all;
    }

    /** Parses an intersection of dialect 2. As FT.EXPLAIN shows, adjacent affixes associate to the right. */
    private @Nullable Node intersection(boolean startsWithText) {
        List<@Nullable Node> pending = new ArrayList<>();
        boolean wasAffix = false;
        do {
            boolean isAffix = tokens.peek().isAffix();
            if (!(isAffix && wasAffix)) {
                joinFromRight(pending);
            }
            boolean wasInField = isInField;
            isInField |= startsWithText && pending.isEmpty();
            pending.add(operand());
            isInField = wasInField;
            wasAffix = isAffix;
        } while (atOperand());
        joinFromRight(pending);
        return pending.get(0);
    }

    private void joinFromRight(List<@Nullable Node> operands) {
        for (int last = operands.size() - 1; last > 0; last--) {
            Node right = operands.remove(last);
            operands.set(last - 1, join(Operator.AND, operands.get(last - 1), right));
        }
    }

    private @Nullable Node join(Operator operator, @Nullable Node left, @Nullable Node right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        if (left.isPlain(operator)) {
            left.children.add(right);
            return left;
        }
        if (right.isPlain(operator) && !tokens.isDialect1()) {
            right.children.add(left);
            return right;
        }
        return new Node(operator, left, right);
    }

    private boolean atOperand() {
        return switch (tokens.peek().kind()) {
            case WORD, NUMBER, QUOTED, QUOTE, PREFIX, SUFFIX, INFIX, PATTERN, PERCENT, MINUS, TILDE, OPEN -> true;
            case FIELD, IS_MISSING -> !isInField;
            default -> tokens.atParameter();
        };
    }

    private @Nullable Node operand() {
        if (tokens.at(Kind.MINUS) || tokens.at(Kind.TILDE)) {
            return prefixed(tokens.next().kind());
        }
        boolean canFilterKnn = tokens.isAtStart() && !tokens.isDialect1();
        Node node = primary();
        while (tokens.at(Kind.ARROW) && !(canFilterKnn && tokens.peek(1).is(Kind.OPEN_BRACKET))) {
            tokens.next();
            Attributes.parse(tokens, node);
        }
        return node;
    }

    private @Nullable Node prefixed(Kind operator) {
        enter();
        Node child = tokens.isDialect1() ? sequence(operator) : operand();
        depth--;
        return child == null ? null : new Node(operator == Kind.MINUS ? Operator.NOT : Operator.OPTIONAL, child);
    }

    private @Nullable Node primary() {
        if (!atOperand()) {
            throw tokens.syntaxError();
        }
        if (tokens.accept(Kind.OPEN)) {
            enter();
            Node inner = expression();
            tokens.expect(Kind.CLOSE);
            depth--;
            return inner;
        }
        fields += tokens.at(Kind.IS_MISSING) || tokens.at(Kind.FIELD) ? 1 : 0;
        if (tokens.at(Kind.IS_MISSING)) {
            return fieldClauses.missing();
        }
        if (tokens.at(Kind.FIELD)) {
            return fieldClauses.atTypedClause() ? fieldClauses.typedClause() : inTextFields();
        }
        return words.parse();
    }

    private @Nullable Node inTextFields() {
        List<Lexeme> names = fieldClauses.textFieldNames();
        enter();
        Node node;
        if (tokens.isDialect1()) {
            node = union();
        } else {
            isInField = true;
            node = tokens.at(Kind.MINUS) || tokens.at(Kind.TILDE) ? operand() : primary();
            isInField = false;
        }
        depth--;
        FieldMask mask = fieldClauses.textFields(names);
        if (node != null) {
            node.restrict(mask);
        }
        return node;
    }

    private void enter() {
        if (++depth > QueryLimits.MAX_DEPTH) {
            throw new CommandError("Query is nested more than " + QueryLimits.MAX_DEPTH + " levels deep");
        }
    }
}
