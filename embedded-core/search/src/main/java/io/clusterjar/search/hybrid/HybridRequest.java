package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.result.FieldLoader;
import io.clusterjar.search.schema.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The arguments of {@code FT.HYBRID}, split into two searches and the aggregation that processes their fusion. */
public final class HybridRequest {
    static final String YIELD = "YIELD_SCORE_AS";
    static final String SCORE = "__score";

    final String indexName;
    final VectorPart vector;
    final Fusion fusion = new Fusion();

    @Nullable
    String textScoreName;

    private final List<String> text = new ArrayList<>();
    private final List<String> shared = new ArrayList<>(List.of("DIALECT", "2"));
    private final List<String> steps = new ArrayList<>();
    private boolean hasLoad;
    private boolean hasLimit;

    HybridRequest(Args request) {
        Arguments args = new Arguments(request.texts(1));
        indexName = args.next("FT.HYBRID");
        if (!args.accept("SEARCH")) {
            throw new CommandError("SEARCH argument is required");
        }
        text.add(args.next("SEARCH"));
        while (!args.accept("VSIM")) {
            if (args.accept("SCORER")) {
                text.addAll(List.of("SCORER", args.next("SCORER")));
            } else if (args.accept(YIELD)) {
                textScoreName = args.next(YIELD);
            } else {
                throw args.hasNext() ? unknown(args, "SEARCH") : new CommandError("VSIM argument is required");
            }
        }
        vector = new VectorPart(args);
        if (args.accept("COMBINE")) {
            fusion.parse(args);
        }
        while (args.hasNext()) {
            sortOption(args);
        }
    }

    static CommandError unknown(Arguments args, String clause) {
        return new CommandError("Unknown argument `" + args.rest().get(0) + "` in " + clause);
    }

    /** Finds the end of the next option, and hands it to the searches or to the aggregation, which validate it. */
    private void sortOption(Arguments args) {
        List<String> before = args.rest();
        String option = args.next("FT.HYBRID").toUpperCase(Locale.ROOT);
        switch (option) {
            case "PARAMS", "GROUPBY", "SORTBY" -> args.nextList(option);
            case "TIMEOUT", "DIALECT", "APPLY", "AS", "FILTER" -> args.next(option);
            case "REDUCE" -> args.nextList(args.next(option));
            case "LOAD" -> {
                hasLoad = true;
                if (!args.accept("*")) {
                    args.nextList(option);
                }
            }
            case "LIMIT" -> {
                hasLimit = true;
                args.skip(Math.min(2, args.rest().size()));
            }
            case "NOSORT" -> {
                return; // Any order will do, so the rows keep that of their scores.
            }
            default -> throw unknown(new Arguments(before), "FT.HYBRID");
        }
        boolean isShared = option.equals("PARAMS") || option.equals("TIMEOUT") || option.equals("DIALECT");
        (isShared ? shared : steps)
                .addAll(before.subList(0, before.size() - args.rest().size()));
    }

    /** Returns true if the rows hold the key, or the score under its default name. LOAD replaces these defaults. */
    boolean yields(String reservedName) {
        boolean isReplaced = hasLoad || (reservedName.equals(SCORE) && fusion.scoreName != null);
        return !isReplaced || steps.stream().anyMatch(argument -> argument.contains(reservedName));
    }

    Args textSearch() {
        return command(text, List.of("NOCONTENT", "WITHSCORES"), window());
    }

    Args vectorSearch() {
        return command(List.of(vector.query(), "NOCONTENT"), List.of("SORTBY", VectorPart.DISTANCE), window());
    }

    /** Returns an aggregation over all documents whose first step declares the key and the scores as columns. */
    Args aggregation() {
        List<String> columns = Stream.of(FieldLoader.KEY, SCORE, textScoreName, vector.scoreName, fusion.scoreName)
                .filter(Objects::nonNull)
                .map(name -> "@" + name)
                .toList();
        List<String> start = new ArrayList<>(List.of("*", "WITHCOUNT", "LOAD", Integer.toString(columns.size())));
        start.addAll(columns);
        return command(start, steps, hasLimit ? List.of() : List.of("LIMIT", "0", "10"));
    }

    private List<String> window() {
        return List.of("LIMIT", "0", Long.toString(fusion.window));
    }

    private Args command(List<String> first, List<String> second, List<String> third) {
        return Args.of(Stream.of(List.of("FT.HYBRID", indexName), first, second, third, shared)
                .flatMap(List::stream)
                .map(Bytes::latin1)
                .toArray(byte[][]::new));
    }
}
