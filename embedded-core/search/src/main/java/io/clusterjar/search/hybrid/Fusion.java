package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.schema.Arguments;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The {@code COMBINE} clause: how a document's places in the two rankings become one score. */
final class Fusion {
    /** The largest {@code WINDOW}. */
    static final int MAX_WINDOW = 10_000;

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
        while (options.hasNext()) {
            if (options.accept("WINDOW")) {
                window = options.nextLong("WINDOW", 1, MAX_WINDOW);
            } else if (options.accept(HybridRequest.YIELD)) {
                scoreName = options.next(HybridRequest.YIELD);
            } else if (isLinear && options.accept("ALPHA")) {
                textWeight = options.nextDouble("ALPHA");
            } else if (isLinear && options.accept("BETA")) {
                vectorWeight = options.nextDouble("BETA");
            } else if (!isLinear && options.accept("CONSTANT")) {
                constant = options.nextDouble("CONSTANT");
                if (constant < 0) {
                    throw Arguments.bad("CONSTANT", Arguments.OUT_OF_BOUNDS);
                }
            } else {
                throw HybridRequest.unknown(options, method);
            }
        }
    }

    /** Returns what a place in the text ranking adds to the score. Ranks start at 1. */
    double ofText(int rank, double score) {
        return isLinear ? textWeight * score : 1 / (constant + rank);
    }

    /** Returns what a place in the vector ranking adds to the score. Ranks start at 1. */
    double ofVector(int rank, double similarity) {
        return isLinear ? vectorWeight * similarity : 1 / (constant + rank);
    }
}
