package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.SearchConfig;
import io.clusterjar.search.index.SearchVersion;
import io.clusterjar.search.schema.Arguments;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One REDUCE clause.
 *
 * @param name the name of the result in the group's row
 * @param inputs the properties that it reads
 * @param factory creates the state for one group
 */
record Reducer(String name, List<String> inputs, Function<Work, Accumulator> factory) {
    static final int MAX_SAMPLE_SIZE = 1000;

    /** Parses the arguments after the keyword REDUCE. */
    static Reducer parse(Arguments args, SearchConfig config) {
        String function = args.next("REDUCE");
        List<String> arguments = args.nextList(function);
        String name = args.accept("AS") ? args.next("AS") : defaultName(function, arguments);
        Arguments rest = new Arguments(arguments);
        String kind = function.toUpperCase(Locale.ROOT);
        return switch (kind) {
            case "COUNT" -> count(name, rest);
            case "SUM", "MIN", "MAX", "AVG", "STDDEV" -> {
                String input = input(kind, rest);
                Accumulator.Statistic statistic = Accumulator.Statistic.valueOf(kind);
                yield new Reducer(name, List.of(input), _ -> new Accumulator.Statistics(input, statistic));
            }
            case "COUNT_DISTINCT", "COUNT_DISTINCTISH" -> {
                String input = input(kind, rest);
                yield new Reducer(name, List.of(input), work -> new Accumulator.DistinctCount(input, work));
            }
            case "TOLIST" -> {
                String input = input(kind, rest);
                yield new Reducer(name, List.of(input), work -> new Accumulator.DistinctList(input, work));
            }
            case "QUANTILE" -> quantile(name, input(kind, rest), rest);
            case "FIRST_VALUE" -> firstValue(name, input(kind, rest), rest);
            case "RANDOM_SAMPLE" -> sample(name, input(kind, rest), rest);
            case "COLLECT" -> {
                if (config.version() == SearchVersion.V8_0) {
                    throw unknown(function);
                }
                CollectClause clause = new CollectClause(rest, config);
                yield new Reducer(name, clause.inputs(), work -> new CollectedRows(clause, work));
            }
            default -> throw unknown(function);
        };
    }

    private static CommandError unknown(String function) {
        return new SearchError(ErrorCode.REDUCER_NOT_FOUND, "No such reducer: " + function);
    }

    private static String defaultName(String function, List<String> arguments) {
        String text = function + arguments.stream().map(Step::property).collect(Collectors.joining(","));
        StringBuilder name = new StringBuilder("__generated_alias");
        text.chars().forEach(c -> name.append((char) (c < 0x80 ? Character.toLowerCase(c) : c)));
        return name.toString();
    }

    private static String input(String kind, Arguments args) {
        return Step.property(args.nextOr("Missing arguments for " + kind));
    }

    private static Reducer count(String name, Arguments args) {
        if (args.hasNext()) {
            throw new SearchError(ErrorCode.ATTR_BAD, "Count accepts 0 values only");
        }
        return new Reducer(name, List.of(), _ -> new Accumulator.Count());
    }

    private static Reducer quantile(String name, String input, Arguments args) {
        double fraction = args.nextDouble("QUANTILE");
        if (fraction < 0 || fraction > 1) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Percentage must be between 0.0 and 1.0");
        }
        // The resolution bounds the error of an estimate. The exact quantile satisfies every resolution.
        if (args.hasNext() && args.nextLong("<resolution>", 0, Long.MAX_VALUE) == 0) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Invalid resolution");
        }
        requireEnd("QUANTILE", args);
        return new Reducer(name, List.of(input), work -> new Accumulator.Quantile(input, fraction, work));
    }

    private static Reducer firstValue(String name, String input, Arguments args) {
        if (!args.accept("BY")) {
            requireEnd("FIRST_VALUE", args);
            return new Reducer(name, List.of(input), _ -> new Accumulator.First(input));
        }
        String key = input("FIRST_VALUE", args);
        boolean descending = !args.accept("ASC") && args.accept("DESC");
        requireEnd("FIRST_VALUE", args);
        return new Reducer(name, List.of(input, key), _ -> new Accumulator.FirstBy(input, key, descending));
    }

    private static Reducer sample(String name, String input, Arguments args) {
        long size = args.nextLong("<sample size>", 0, Long.MAX_VALUE);
        if (size > MAX_SAMPLE_SIZE) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Sample size too large");
        }
        requireEnd("RANDOM_SAMPLE", args);
        return new Reducer(name, List.of(input), work -> new Accumulator.Sample(input, (int) size, work));
    }

    private static void requireEnd(String kind, Arguments args) {
        if (args.hasNext()) {
            throw new SearchError(
                    ErrorCode.ARG_UNRECOGNIZED,
                    "Unknown argument `" + args.rest().get(0) + "` for " + kind);
        }
    }
}
