package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.schema.Arguments;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code COMBINE} clause: how a document's places in the two rankings become one score. */
final class Fusion {
    /** The largest {@code WINDOW}. */
    static final int MAX_WINDOW = 10_000;

    /** Subtracting from 0 makes both zeros equal, and keeps NaN last. */
    private static final Comparator<Scores> ORDER = Comparator.<Scores>comparingDouble(scores -> 0 - scores.fused())
            .thenComparingInt(scores -> scores.document().documentId())
            .thenComparing(scores -> scores.document().key());

    private boolean isLinear;
    private double constant = 60;
    private double textWeight = 0.3;
    private double vectorWeight = 0.7;

    /** The number of documents that each ranking contributes. */
    long window = 20;

    @Nullable
    String scoreName;

    /** Parses what follows {@code COMBINE}. */
    void parse(Arguments args) {
        String method = args.next("COMBINE").toUpperCase(Locale.ROOT);
        isLinear = method.equals("LINEAR");
        if (!isLinear && !method.equals("RRF")) {
            throw new CommandError("COMBINE " + method + " is not supported, use RRF or LINEAR");
        }
        boolean counted =
                args.hasNext() && !Double.isNaN(Arguments.toDouble(args.rest().get(0)));
        if (counted) {
            parseOptions(new Arguments(args.nextList(method)), method);
        }
        if (args.accept(HybridRequest.YIELD)) {
            scoreName = args.next(HybridRequest.YIELD);
        }
    }

    private void parseOptions(Arguments options, String method) {
        boolean hasAlpha = false;
        boolean hasBeta = false;
        while (options.hasNext()) {
            if (options.accept("WINDOW")) {
                window = options.nextLong("WINDOW", 1, MAX_WINDOW);
            } else if (options.accept(HybridRequest.YIELD)) {
                scoreName = options.next(HybridRequest.YIELD);
            } else if (isLinear && options.accept("ALPHA")) {
                textWeight = finite(options, "ALPHA");
                hasAlpha = true;
            } else if (isLinear && options.accept("BETA")) {
                vectorWeight = finite(options, "BETA");
                hasBeta = true;
            } else if (!isLinear && options.accept("CONSTANT")) {
                constant = finite(options, "CONSTANT");
                if (constant < 0) {
                    throw Arguments.bad("CONSTANT", Arguments.OUT_OF_BOUNDS);
                }
            } else {
                throw HybridRequest.unknown(options, method);
            }
        }
        if (hasAlpha != hasBeta) {
            throw new SearchError(ErrorCode.SYNTAX, "Missing value for " + (hasAlpha ? "BETA" : "ALPHA"));
        }
    }

    static double finite(Arguments options, String name) {
        double value = options.nextDouble(name);
        if (Double.isInfinite(value)) {
            throw Arguments.bad(name, Arguments.OUT_OF_BOUNDS);
        }
        return value;
    }

    /** Returns the documents of both rankings by descending fused score. As in FT.SEARCH, the older one wins a tie. */
    List<Scores> fuse(List<Scores> text, List<Scores> vector) {
        Map<String, Scores> byKey = new LinkedHashMap<>();
        int rank = 0;
        for (Scores one : text) {
            double share = share(++rank, textWeight, one.fused());
            byKey.put(one.document().key(), new Scores(one.document(), one.text(), null, share));
        }
        rank = 0;
        for (Scores one : vector) {
            double share = share(++rank, vectorWeight, one.fused());
            byKey.merge(
                    one.document().key(),
                    new Scores(one.document(), null, one.vector(), share),
                    (first, second) ->
                            new Scores(first.document(), first.text(), second.vector(), first.fused() + share));
        }
        return byKey.values().stream().sorted(ORDER).toList();
    }

    /** Returns what a place in one ranking adds to the fused score. Ranks start at 1. */
    private double share(int rank, double weight, double score) {
        return isLinear ? weight * score : 1 / (constant + rank);
    }
}
