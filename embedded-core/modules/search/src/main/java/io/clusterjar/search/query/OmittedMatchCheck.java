package io.clusterjar.search.query;

import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Omission;
import io.clusterjar.search.index.Omissions;
import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldMask;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.schema.IndexOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fails a query if an {@link Omission} could decide whether its document matches. A clause on an omitted field is
 * unknown, and the operators follow three-valued logic: {@code false AND unknown} is false, for example.
 */
final class OmittedMatchCheck {
    private enum Truth {
        FALSE,
        UNKNOWN,
        TRUE
    }

    /** The cause is what makes the truth unknown, or what could change the hit of a certain match. */
    private record Verdict(Truth truth, @Nullable Omission cause) {
        static final Verdict NO = new Verdict(Truth.FALSE, null);
        static final Verdict YES = new Verdict(Truth.TRUE, null);
    }

    /** Evaluates a node. The document numbers of successive calls must not decrease. */
    private interface Condition {
        Verdict test(Document document);
    }

    private final Index index;
    private final Omissions omissions;
    private final QueryOptions options;
    private final MatcherFactory factory;

    OmittedMatchCheck(Index index, QueryOptions options, VectorSearch vectors) {
        this.index = index;
        this.options = options;
        omissions = index.omissions();
        factory = new MatcherFactory(index, options, vectors, options.budget());
    }

    /**
     * Checks a query, or a KNN clause with its filter.
     *
     * @return by document number, the omissions that cannot change a match, but could change its score or terms
     */
    Map<Integer, Omission> run(Node filter, @Nullable VectorClause knn, Predicate<Document> isVisible) {
        Map<Integer, Omission> uncertainHits = new HashMap<>();
        boolean lacksVectors = knn != null && omissions.fields().contains(knn.field());
        if (!lacksVectors && omissions.undecided().isEmpty() && !isAffected(filter)) {
            return uncertainHits;
        }
        Condition condition = conditionOf(filter);
        boolean yieldsDistance = filter.contains(OmittedMatchCheck::yieldsDistance);
        for (Document document : omissions.documents()) {
            Verdict verdict = condition.test(document);
            if (verdict.truth() == Truth.FALSE || !isVisible.test(document)) {
                continue;
            }
            refuse(omissions.undecided().find(document.id()));
            if (knn != null) {
                refuse(omissions.of(knn.field()).find(document.id()));
            }
            if (verdict.truth() == Truth.UNKNOWN || yieldsDistance) {
                refuse(verdict.cause());
            } else if (verdict.cause() != null) {
                uncertainHits.put(document.id(), verdict.cause());
            }
        }
        return uncertainHits;
    }

    private static void refuse(@Nullable Omission omission) {
        if (omission != null) {
            throw omission.error();
        }
    }

    private boolean isAffected(Node node) {
        if (omissions.fields().isEmpty()) {
            return false;
        }
        if (!(node.clause instanceof Operator)) {
            return !omittedFieldsOf(node).isEmpty();
        }
        return (comparesPositions(node) && !omissions.text().isEmpty())
                || node.children.stream().anyMatch(this::isAffected);
    }

    private Condition conditionOf(Node node) {
        if (!isAffected(node)) {
            return indexed(node);
        }
        if (!(node.clause instanceof Operator operator)) {
            return leaf(node);
        }
        return switch (operator) {
            case ALL, NONE -> indexed(node);
            case NOT -> negation(conditionOf(node.children.getFirst()));
            case OR -> union(node, Truth.FALSE);
            case OPTIONAL -> union(node, Truth.TRUE);
            case AND, PHRASE -> comparesPositions(node) ? proximity(node) : intersection(node);
        };
    }

    /** Evaluates a node on what the index holds. */
    private Condition indexed(Node node) {
        Matcher matcher = factory.create(node);
        return document -> matcher.match(document) == null ? Verdict.NO : Verdict.YES;
    }

    private Condition leaf(Node node) {
        Condition indexed = indexed(node);
        List<Field> fields = omittedFieldsOf(node);
        return document -> {
            Verdict known = indexed.test(document);
            options.budget().spend(fields.size());
            for (Field field : fields) {
                Omission omission = omissions.of(field).find(document.id());
                if (omission != null && !(node.clause instanceof Clause.Missing && omission.hasValue())) {
                    return new Verdict(known.truth() == Truth.TRUE ? Truth.TRUE : Truth.UNKNOWN, omission);
                }
            }
            return known;
        };
    }

    private static Condition negation(Condition operand) {
        return document -> {
            Verdict verdict = operand.test(document);
            return switch (verdict.truth()) {
                case TRUE -> Verdict.NO;
                case FALSE -> Verdict.YES;
                case UNKNOWN -> verdict;
            };
        };
    }

    /** Takes the truth for a document that no operand matches. */
    private Condition union(Node node, Truth least) {
        List<Condition> operands = node.children.stream().map(this::conditionOf).toList();
        List<Boolean> showsHit = node.children.stream()
                .map(child -> child.contains(this::showsHit))
                .toList();
        return document -> {
            boolean isTrue = least == Truth.TRUE;
            Verdict unknown = Verdict.NO;
            Omission cause = null;
            for (int i = 0; i < operands.size(); i++) {
                Verdict verdict = operands.get(i).test(document);
                isTrue |= verdict.truth() == Truth.TRUE;
                unknown = verdict.truth() == Truth.UNKNOWN ? verdict : unknown;
                cause = cause == null && showsHit.get(i) ? verdict.cause() : cause;
            }
            return isTrue ? new Verdict(Truth.TRUE, cause) : unknown;
        };
    }

    private Condition intersection(Node node) {
        List<Condition> operands = node.children.stream().map(this::conditionOf).toList();
        return document -> {
            Verdict weakest = Verdict.YES;
            for (Condition operand : operands) {
                Verdict verdict = operand.test(document);
                if (verdict.truth() == Truth.FALSE) {
                    return verdict;
                }
                if (verdict.truth() == Truth.UNKNOWN || weakest.cause() == null) {
                    weakest = verdict;
                }
            }
            return weakest;
        };
    }

    /** Positions run on from one text field to the next, so any omitted text can change the distance of two words. */
    private Condition proximity(Node node) {
        Condition operands = intersection(node);
        Condition indexed = indexed(node);
        return document -> {
            Verdict verdict = operands.test(document);
            if (verdict.truth() != Truth.TRUE) {
                return verdict;
            }
            Omission cause = verdict.cause() == null ? omissions.text().find(document.id()) : verdict.cause();
            return cause == null ? indexed.test(document) : new Verdict(Truth.UNKNOWN, cause);
        };
    }

    private boolean comparesPositions(Node node) {
        boolean isLimited = node.slop >= 0 || options.slop >= 0 || node.isInOrder || options.isInOrder;
        return node.children.size() > 1 && (node.is(Operator.PHRASE) || (node.is(Operator.AND) && isLimited));
    }

    /** Returns true if the hit of a node can reach the reply as a term, a distance or a part of the score. */
    private boolean showsHit(Node node) {
        return isWord(node.clause)
                || node.is(Operator.ALL)
                || yieldsDistance(node)
                || options.explainScore()
                || !options.scorer.isStandardBm25();
    }

    private static boolean yieldsDistance(Node node) {
        return node.clause instanceof VectorDraft draft && draft.finish(node).distanceName() != null;
    }

    private static boolean isWord(Clause clause) {
        return switch (clause) {
            case Clause.Term _, Clause.Pattern _, Clause.Fuzzy _ -> true;
            case Clause.Operator _, Clause.OnField _, Clause.Keys _, VectorDraft _ -> false;
        };
    }

    /** Returns the fields that a leaf reads and that any document lacks. */
    private List<Field> omittedFieldsOf(Node leaf) {
        options.budget().spend(omissions.fields().size());
        if (isWord(leaf.clause)) {
            FieldMask mask = index.schema().has(IndexOption.NOFIELDS) ? FieldMask.ALL : leaf.fields;
            return omissions.fields().stream()
                    .filter(field -> field.mask().intersects(mask))
                    .toList();
        }
        Field field = leaf.clause instanceof Clause.OnField clause
                ? clause.field()
                : leaf.clause instanceof VectorDraft draft ? draft.finish(leaf).field() : null;
        return field != null
                        && !field.has(FieldOption.NOINDEX)
                        && omissions.fields().contains(field)
                ? List.of(field)
                : List.of();
    }
}
