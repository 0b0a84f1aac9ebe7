package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.schema.Arguments;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@code VSIM} clause, which abbreviates a KNN or range query. */
final class VectorPart {
    /** The name under which the query yields its distances. */
    static final String DISTANCE = "__hybrid_distance";

    private static final String ALL = "*";

    final String field;

    @Nullable
    String scoreName;

    private final String parameter;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private @Nullable String radius;
    private long nearest = 10;
    private String filter = ALL;

    /** Parses what follows {@code VSIM}, given the name of the text score. */
    VectorPart(Arguments args, @Nullable String textScoreName) {
        String name = args.next("VSIM");
        parameter = args.next("VSIM");
        if (!name.startsWith("@")) {
            throw new CommandError("Missing @ prefix for vector field name " + name);
        } else if (!parameter.startsWith("$") || !parameter.chars().skip(1).allMatch(VectorPart::isNameCharacter)) {
            throw new CommandError("Invalid vector argument, expected a parameter name starting with $");
        }
        field = name.substring(1);
        if (args.accept("KNN")) {
            parseKnn(new Arguments(args.nextList("KNN")));
        } else if (args.accept("RANGE")) {
            parseRange(new Arguments(args.nextList("RANGE")));
        }
        boolean hasEnded = parseYield(args) && filtersByScore(args.rest(), textScoreName);
        if (!hasEnded && args.accept("FILTER")) {
            parseFilter(args);
        }
        parseYield(args);
        attributes.put("YIELD_DISTANCE_AS", DISTANCE);
    }

    /**
     * Returns true if the next option is a FILTER whose expression reads a score. After YIELD_SCORE_AS, Redis applies
     * every FILTER to the fused rows, although its manual shows the filter of the vector search in that place.
     */
    private boolean filtersByScore(List<String> rest, @Nullable String textScoreName) {
        if (rest.size() < 2 || !rest.get(0).equalsIgnoreCase("FILTER")) {
            return false;
        }
        try {
            return Expression.parse(rest.get(1)).properties().stream()
                    .anyMatch(
                            name -> name.equals(scoreName) || name.equals(textScoreName) || name.equals(Columns.SCORE));
        } catch (CommandError notAnExpression) {
            return false;
        }
    }

    private static boolean isNameCharacter(int c) {
        return c == '_' || c > Byte.MAX_VALUE || Character.isLetterOrDigit(c);
    }

    private boolean parseYield(Arguments args) {
        boolean yields = args.accept(HybridRequest.YIELD);
        if (yields) {
            scoreName = args.next(HybridRequest.YIELD);
        }
        return yields;
    }

    private void parseKnn(Arguments options) {
        nearest = 0;
        while (options.hasNext()) {
            if (options.accept("K")) {
                nearest = options.nextLong("K", 1, Integer.MAX_VALUE);
            } else if (options.accept("EF_RUNTIME")) {
                attributes.put("EF_RUNTIME", Long.toString(options.nextLong("EF_RUNTIME", 1, Integer.MAX_VALUE)));
            } else if (options.accept("SHARD_K_RATIO")) {
                attributes.put("SHARD_K_RATIO", Double.toString(options.nextDouble("SHARD_K_RATIO")));
            } else if (!parseYield(options)) {
                throw HybridRequest.unknown(options, "KNN");
            }
        }
        if (nearest == 0) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Missing required argument K");
        }
    }

    private void parseRange(Arguments options) {
        while (options.hasNext()) {
            if (options.accept("RADIUS")) {
                radius = Double.toString(options.nextDouble("RADIUS")).replace("Infinity", "inf");
            } else if (options.accept("EPSILON")) {
                attributes.put("EPSILON", Double.toString(options.nextDouble("EPSILON")));
            } else if (!parseYield(options)) {
                throw HybridRequest.unknown(options, "RANGE");
            }
        }
        if (radius == null) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Missing required argument RADIUS");
        }
    }

    /** Parses a bare filter, or a count followed by the filter and its policy. */
    private void parseFilter(Arguments args) {
        if (args.rest().size() < 2
                || Double.isNaN(Arguments.toDouble(args.rest().get(0)))) {
            filter = args.next("FILTER");
            return;
        }
        Arguments options = new Arguments(args.nextList("FILTER"));
        filter = options.next("FILTER");
        while (options.hasNext()) {
            if (options.accept("BATCH_SIZE")) {
                attributes.put("BATCH_SIZE", Long.toString(options.nextLong("BATCH_SIZE", 1, Integer.MAX_VALUE)));
            } else if (!options.accept("POLICY")) {
                throw HybridRequest.unknown(options, "FILTER");
            } else if (options.accept("BATCHES")) {
                attributes.put("HYBRID_POLICY", "BATCHES");
            } else if (options.accept("ADHOC") || options.accept("ADHOC_BF")) {
                attributes.put("HYBRID_POLICY", "ADHOC_BF");
            } else {
                throw Arguments.bad("POLICY", "Expected ADHOC or BATCHES");
            }
        }
        if (filter.strip().equals(ALL)) { // No policy applies to a filter that excludes nothing.
            attributes.remove("HYBRID_POLICY");
            attributes.remove("BATCH_SIZE");
        }
    }

    /** Returns the query that selects the candidates. */
    String filter() {
        return filter;
    }

    /** Returns the clause in the query language. A KNN query looks for no more neighbours than the window holds. */
    String query(long window) {
        StringBuilder name = new StringBuilder("@");
        field.chars().forEach(c -> name.append(isNameCharacter(c) ? "" : "\\").append((char) c));
        String suffix = attributes.entrySet().stream()
                .map(attribute -> "$" + attribute.getKey() + ": " + attribute.getValue())
                .collect(Collectors.joining("; ", "=>{", "}"));
        if (radius == null) {
            return "(" + filter + ")=>[KNN " + Math.min(nearest, window) + " " + name + " " + parameter + "]" + suffix;
        }
        String range = name + ":[VECTOR_RANGE " + radius + " " + parameter + "]" + suffix;
        return filter.strip().equals(ALL) ? range : range + " (" + filter + ")";
    }
}
