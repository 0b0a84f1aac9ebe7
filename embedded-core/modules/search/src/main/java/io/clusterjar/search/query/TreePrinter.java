package io.clusterjar.search.query;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldMask;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Prints a query tree as FT.EXPLAIN shows it. */
final class TreePrinter {

    private static final int DECIMALS = 6;

    /** The cost of a byte of output, which keeps the text of a default request below 25 MB. */
    static final int WORK_PER_BYTE = 4;

    private final Index index;
    private final StepBudget budget;
    private final StringBuilder out = new StringBuilder();

    private TreePrinter(Index index, StepBudget budget) {
        this.index = index;
        this.budget = budget;
    }

    static String print(Node root, Index index, StepBudget budget) {
        TreePrinter printer = new TreePrinter(index, budget);
        printer.print(root, "");
        return printer.out.toString();
    }

    private void print(Node node, String indent) {
        append(indent + fieldPrefix(node) + head(node));
        if (!node.children.isEmpty()) {
            append("\n");
            for (Node child : node.children) {
                print(child, indent + "  ");
            }
            append(indent + "}");
        }
        if (node.clause instanceof VectorDraft draft) {
            append((node.children.isEmpty() ? "" : " => {") + vector(draft.finish(node), draft.parameterName));
        }
        append(attributes(node) + "\n");
    }

    private void append(String text) {
        budget.spend((long) WORK_PER_BYTE * text.length());
        out.append(text);
    }

    private String fieldPrefix(Node node) {
        boolean isText = switch (node.clause) {
            case Operator _, Clause.Term _, Clause.Pattern _, Clause.Fuzzy _ -> true;
            case Clause.OnField _, Clause.Keys _, VectorDraft _ -> false;
        };
        if (!isText || node.fields.equals(FieldMask.ALL)) {
            return "";
        }
        StringJoiner names = new StringJoiner("|", "@", ":").setEmptyValue("@NULL:");
        budget.spend(index.schema().fields().size());
        for (Field field : index.schema().fields()) {
            if (field.mask().intersects(node.fields)) {
                names.add(field.name());
            }
        }
        return names.toString();
    }

    /** Returns the whole text of a leaf, or the opening line of a node with children. */
    private String head(Node node) {
        return switch (node.clause) {
            case Operator.AND -> "INTERSECT {";
            case Operator.PHRASE -> "EXACT {";
            case Operator.OR -> "UNION {";
            case Operator.NOT -> "NOT{";
            case Operator.OPTIONAL -> "OPTIONAL{";
            case Operator.ALL -> "<WILDCARD>";
            case Operator.NONE -> "<empty>";
            case Clause.Term(String text, boolean isExpansion) ->
                (text.isEmpty() ? "\"\"" : text) + (isExpansion ? "(expanded)" : "");
            case Clause.Pattern(Clause.Pattern.Form form, String text) ->
                switch (form) {
                    case PREFIX -> "PREFIX{" + text + "*}";
                    case SUFFIX -> "SUFFIX{*" + text + "}";
                    case INFIX -> "INFIX{*" + text + "*}";
                    case WILDCARD -> "WILDCARD{" + text + "}";
                };
            case Clause.Fuzzy fuzzy -> "FUZZY{" + fuzzy.text() + "}";
            case Clause.Tags(Field field) -> "TAG:@" + field.name() + " {";
            case Clause.Range(Field field, Clause.Bound min, Clause.Bound max) ->
                "NUMERIC {" + fixed(min.value()) + less(min) + "@" + field.name() + less(max) + fixed(max.value())
                        + "}";
            case Clause.Radius(Field field, Circle circle) ->
                "GEO " + field.name() + ":{" + fixed(circle.longitude()) + "," + fixed(circle.latitude())
                        + " --> " + fixed(circle.radius()) + " "
                        + circle.unit().name().toLowerCase(Locale.ROOT) + "}";
            case Clause.Geometry geometry -> "GEOSHAPE{" + geometry.relation() + " " + geometry.wellKnownText() + "}";
            case Clause.Missing(Field field) -> "ISMISSING{" + field.name() + "}";
            case Clause.Keys keys ->
                keys.keys().stream()
                        .map(index::document)
                        .filter(Objects::nonNull)
                        .map(Document::id)
                        .map(id -> id + ",")
                        .collect(Collectors.joining("", "IDS {", "}"));
            case VectorDraft _ -> "VECTOR {";
        };
    }

    private static String vector(VectorClause clause, String parameterName) {
        StringJoiner text = new StringJoiner(", ", "", "}");
        String subject = clause.isRange()
                ? "Vectors that are within " + general(clause.radius()) + " distance radius from"
                : "K=" + clause.k() + " nearest vectors to";
        text.add(subject + " `$" + parameterName + "` in vector index associated with field @"
                + clause.field().name());
        clause.attributes().forEach((name, value) -> text.add(name + " = " + value));
        if (clause.distanceName() != null) {
            text.add("yields distance as `" + clause.distanceName() + "`");
        }
        return text.toString();
    }

    private static String attributes(Node node) {
        if (!node.hasAttributes()) {
            return "";
        }
        boolean hasSlop = node.slop != Node.NO_SLOP;
        return " => {" + (node.weight == 1 ? "" : " $weight: " + general(node.weight) + ";")
                + (hasSlop ? " $slop: " + node.slop + ";" : "")
                + (hasSlop || node.isInOrder ? " $inorder: " + node.isInOrder + ";" : "") + " }";
    }

    private static String less(Clause.Bound bound) {
        return bound.isInclusive() ? " <= " : " < ";
    }

    private static String fixed(double value) {
        return Scoring.fixed(value, DECIMALS);
    }

    private static String general(double value) {
        return Numbers.formatGeneral(value, DECIMALS);
    }
}
