package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.SearchConfig;
import io.clusterjar.search.query.QueryOptions;
import io.clusterjar.search.schema.Arguments;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A parsed FT.AGGREGATE. It depends on no index, so every node derives the same request from the same arguments. */
public final class AggregateRequest {
    private static final int DEFAULT_CURSOR_ROWS = 1000;
    private static final long MAX_CURSOR_ARGUMENT = 0xffffffffL;

    private static final Set<String> UNSUPPORTED = Set.of(
            "RETURN",
            "SUMMARIZE",
            "HIGHLIGHT",
            "NOCONTENT",
            "WITHSCORES",
            "EXPLAINSCORE",
            "WITHPAYLOADS",
            "WITHSORTKEYS",
            "WITHSCHEMA");

    private final String indexName;
    private final String query;
    private final QueryOptions options;
    private final List<Step> steps;
    private final Set<String> hiddenColumns = new HashSet<>();
    private boolean addsScores;
    private boolean countsAll;
    private boolean withCursor;
    private long cursorRows = DEFAULT_CURSOR_ROWS;
    private long cursorIdleMs;

    private AggregateRequest(Args args, int queryIndex, SearchConfig config) {
        indexName = args.text(1);
        query = args.text(queryIndex);
        options = new QueryOptions(config);
        cursorIdleMs = config.cursorMaxIdleMs();
        Arguments rest = new Arguments(args.texts(queryIndex + 1));
        StepParser stepParser = new StepParser(rest, config);
        while (rest.hasNext()) {
            int position = args.count() - rest.rest().size();
            if (!stepParser.read() && !readOption(rest, config)) {
                int next = options.parse(args, position);
                if (next == position) {
                    throw new SearchError(
                            ErrorCode.ARG_UNRECOGNIZED,
                            "Unknown argument `" + args.text(position) + "` at position " + (position - queryIndex)
                                    + " for <main>");
                }
                rest.skip(next - position);
            }
        }
        options.checkScorer();
        steps = stepParser.steps();
    }

    /**
     * Parses the arguments.
     *
     * @param queryIndex the position of the query: 2 in FT.AGGREGATE, and a later one in FT.PROFILE
     * @throws CommandError if they are invalid
     */
    public static AggregateRequest parse(Args args, int queryIndex, SearchConfig config) {
        return new AggregateRequest(args, queryIndex, config);
    }

    private boolean readOption(Arguments args, SearchConfig config) {
        String keyword = args.rest().get(0).toUpperCase(Locale.ROOT);
        if (UNSUPPORTED.contains(keyword)) {
            throw new SearchError(ErrorCode.PARSE_ARGS, keyword + " is not supported on FT.AGGREGATE");
        } else if (args.accept("ADDSCORES")) {
            addsScores = true;
        } else if (args.accept("WITHCOUNT") || args.accept("WITHOUTCOUNT")) {
            countsAll = keyword.equals("WITHCOUNT");
        } else if (args.accept("WITHCURSOR")) {
            readCursorOptions(args, config);
        } else if (args.accept("FORMAT")) {
            String format = args.next("FORMAT");
            if (!format.equalsIgnoreCase("STRING")) {
                throw new CommandError("FORMAT " + format + " is not supported");
            }
        } else {
            return false;
        }
        return true;
    }

    private void readCursorOptions(Arguments args, SearchConfig config) {
        withCursor = true;
        while (true) {
            if (args.accept("COUNT")) {
                cursorRows = args.nextLong("COUNT", 1, MAX_CURSOR_ARGUMENT);
            } else if (args.accept("MAXIDLE")) {
                cursorIdleMs = Math.min(args.nextLong("MAXIDLE", 1, MAX_CURSOR_ARGUMENT), config.cursorMaxIdleMs());
            } else {
                return;
            }
        }
    }

    /** Returns the name or alias of the index. */
    public String indexName() {
        return indexName;
    }

    /** Returns the options that FT.SEARCH has too. */
    public QueryOptions options() {
        return options;
    }

    /** Returns true if the request opens a cursor. */
    public boolean withCursor() {
        return withCursor;
    }

    /** Leaves the fields that only SORTBY reads out of the reply, as FT.HYBRID does. */
    public void hideSortOnlyFields() {
        Set<String> sorted = new HashSet<>();
        Set<String> requested = new HashSet<>();
        for (Step step : steps) {
            switch (step) {
                case Step.Arrange arrange -> arrange.keys().forEach(key -> sorted.add(key.property()));
                case Step.Load load -> load.sources().forEach(source -> requested.add(source.name()));
                case Step.Apply apply -> {
                    requested.add(apply.name());
                    requested.addAll(apply.expression().properties());
                }
                case Step.Filter filter -> requested.addAll(filter.expression().properties());
                case Step.LoadAll _, Step.Group _ -> {
                    return; // Every column is requested.
                }
            }
        }
        hiddenColumns.addAll(sorted);
        hiddenColumns.removeAll(requested);
    }

    Set<String> hiddenColumns() {
        return hiddenColumns;
    }

    String query() {
        return query;
    }

    List<Step> steps() {
        return steps;
    }

    boolean addsScores() {
        return addsScores;
    }

    boolean countsAll() {
        return countsAll;
    }

    long cursorRows() {
        return cursorRows;
    }

    long cursorIdleMs() {
        return cursorIdleMs;
    }
}
