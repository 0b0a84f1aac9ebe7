package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.result.SearchRequest;
import io.clusterjar.search.schema.Arguments;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The arguments of {@code FT.HYBRID}, split into two searches and the aggregation that processes their fusion. */
public final class HybridRequest {
    static final String YIELD = "YIELD_SCORE_AS";

    private static final Set<String> SHARED_OPTIONS = Set.of("PARAMS", "TIMEOUT", "DIALECT");

    final String indexName;
    final String text;
    final VectorPart vector;
    final Fusion fusion = new Fusion();
    final Columns columns;

    private final SearchRequest textSearch;
    private final SearchRequest vectorSearch;
    private final List<String> shared = new ArrayList<>(List.of("DIALECT", "2"));
    private final List<String> steps = new ArrayList<>();
    private boolean hasLimit;
    private boolean withCursor;

    HybridRequest(Args request, SearchCommands searches) {
        Arguments args = new Arguments(request.texts(1));
        indexName = args.next("FT.HYBRID");
        if (!args.accept("SEARCH")) {
            throw new CommandError("SEARCH argument is required");
        }
        text = args.next("SEARCH");
        List<String> ranking = new ArrayList<>(List.of(text, "WITHSCORES"));
        String textScoreName = null;
        while (!args.accept("VSIM")) {
            if (args.accept("SCORER")) {
                ranking.addAll(List.of("SCORER", args.next("SCORER")));
            } else if (args.accept(YIELD)) {
                textScoreName = args.next(YIELD);
            } else {
                throw args.hasNext() ? unknown(args, "SEARCH") : new CommandError("VSIM argument is required");
            }
        }
        vector = new VectorPart(args, textScoreName);
        if (args.accept("COMBINE")) {
            fusion.parse(args);
        }
        columns = new Columns(textScoreName, vector.scoreName, fusion.scoreName);
        while (args.hasNext()) {
            sortOption(args);
        }
        List<String> window = List.of("NOCONTENT", "LIMIT", "0", Long.toString(fusion.window));
        textSearch = searches.parseWithAnyScorer(command(ranking, window));
        textSearch.options().ignoreTagScores();
        vectorSearch =
                searches.parse(command(List.of(vector.query(fusion.window), "SORTBY", VectorPart.DISTANCE), window));
    }

    static CommandError unknown(Arguments args, String clause) {
        return new SearchError(
                ErrorCode.ARG_UNRECOGNIZED, "Unknown argument `" + args.rest().get(0) + "` in " + clause);
    }

    /** Finds the end of the next option, and hands it to the searches or to the aggregation, which validate it. */
    private void sortOption(Arguments args) {
        List<String> before = args.rest();
        String option = args.next("FT.HYBRID").toUpperCase(Locale.ROOT);
        switch (option) {
            case "PARAMS" -> args.nextList(option);
            case "TIMEOUT", "DIALECT", "AS", "FORMAT" -> args.next(option);
            case "GROUPBY", "SORTBY" -> columns.read(args.nextList(option));
            case "REDUCE" -> columns.read(args.nextList(args.next(option)));
            case "APPLY", "FILTER" -> readExpression(Expression.parse(args.next(option)));
            case "LOAD" -> columns.load(args.accept("*") ? List.of() : loadedFields(args));
            case "LIMIT" -> {
                hasLimit = true;
                args.skip(Math.min(2, args.rest().size()));
            }
            case "WITHCURSOR" -> {
                withCursor = true;
                while (args.accept("COUNT") || args.accept("MAXIDLE")) {
                    args.next(option);
                }
            }
            case "NOSORT" -> {
                return; // Any order will do, so the rows keep that of their scores.
            }
            default -> throw unknown(new Arguments(before), "FT.HYBRID");
        }
        (SHARED_OPTIONS.contains(option) ? shared : steps)
                .addAll(before.subList(0, before.size() - args.rest().size()));
    }

    private static List<String> loadedFields(Arguments args) {
        List<String> fields = args.nextList("LOAD");
        if (fields.isEmpty()) {
            throw Arguments.bad("LOAD", Arguments.OUT_OF_BOUNDS);
        }
        return fields;
    }

    private void readExpression(Expression expression) {
        if (expression.readsMatchedTerms()) {
            throw new CommandError("matched_terms() is not supported on FT.HYBRID");
        }
        columns.read(expression.properties());
    }

    /** Returns the search that ranks by text. */
    public SearchRequest textSearch() {
        return textSearch;
    }

    /** Returns the search that ranks by distance. */
    public SearchRequest vectorSearch() {
        return vectorSearch;
    }

    /** Returns true if the request opens a cursor over each ranking instead of fusing them. */
    public boolean withCursor() {
        return withCursor;
    }

    /** Returns an aggregation whose first step declares the key and the scores. It loads the documents of the keys. */
    Args aggregation(Collection<String> keys) {
        List<String> start = new ArrayList<>(List.of("*", "WITHCOUNT", "INKEYS", Integer.toString(keys.size())));
        start.addAll(keys);
        start.addAll(columns.declaration());
        start.addAll(steps);
        return command(start, hasLimit || withCursor ? List.of() : List.of("LIMIT", "0", "10"));
    }

    /** Returns a search for the candidates of the vector clause. */
    Args filterSearch() {
        return command(List.of(vector.filter()), List.of());
    }

    private Args command(List<String> first, List<String> second) {
        return Args.of(Stream.of(List.of("FT.HYBRID", indexName), first, second, shared)
                .flatMap(List::stream)
                .map(Bytes::latin1)
                .toArray(byte[][]::new));
    }
}
