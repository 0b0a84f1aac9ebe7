package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * {@code numkeys key [key ...] [WEIGHTS weight ...] [AGGREGATE SUM | MIN | MAX | COUNT] [WITHSCORES]}, or
 * {@code LIMIT limit} for {@code ZINTERCARD}. Plain sets are accepted, with a score of 1 for every member.
 */
final class AlgebraOptions {
    enum Aggregate {
        SUM,
        MIN,
        MAX,
        /** The sum of the weights of the sources that contain the member. */
        COUNT
    }

    final List<Source> sources = new ArrayList<>();
    Aggregate aggregate = Aggregate.SUM;
    boolean withScores;
    long limit;

    private final Args args;
    private final int numkeysArg;
    private final SetOperation operation;
    private final boolean stores;
    private final boolean cardinalityOnly;

    private AlgebraOptions(Args args, int numkeysArg, SetOperation operation, boolean stores, boolean cardinalityOnly) {
        this.args = args;
        this.numkeysArg = numkeysArg;
        this.operation = operation;
        this.stores = stores;
        this.cardinalityOnly = cardinalityOnly;
    }

    /** Parses the keys and options. {@code name} is the command name for error replies. */
    static AlgebraOptions parse(
            Call call, String name, int numkeysArg, SetOperation operation, boolean stores, boolean cardinalityOnly) {
        AlgebraOptions options = new AlgebraOptions(call.args(), numkeysArg, operation, stores, cardinalityOnly);
        int argIndex = options.parseKeys(call, name);
        while (argIndex < call.args().count()) {
            argIndex = options.parseOption(call, argIndex);
        }
        for (Source source : options.sources) {
            source.ignoresScores = options.aggregate == Aggregate.COUNT;
        }
        if (operation != SetOperation.DIFFERENCE) {
            options.sources.sort(Comparator.comparingInt(Source::size));
        }
        return options;
    }

    private int parseKeys(Call call, String name) {
        long keys = NumericArgs.parseLong(args, numkeysArg);
        if (keys < 1) {
            throw new CommandError("ERR at least 1 input key is needed for '" + name + "' command");
        }
        if (keys > args.count() - numkeysArg - 1) {
            throw CommandError.syntax();
        }
        int end = numkeysArg + 1 + (int) keys;
        for (int argIndex = numkeysArg + 1; argIndex < end; argIndex++) {
            sources.add(Source.of(call.readEntry(argIndex)));
        }
        return end;
    }

    private int parseOption(Call call, int argIndex) {
        int remaining = args.count() - argIndex;
        boolean combines = operation != SetOperation.DIFFERENCE && !cardinalityOnly;
        if (combines && remaining >= sources.size() + 1 && args.is(argIndex, "weights")) {
            for (int i = 0; i < sources.size(); i++) {
                sources.get(i).weight =
                        NumericArgs.parseScore(call, argIndex + 1 + i, "ERR weight value is not a float");
            }
            return argIndex + 1 + sources.size();
        }
        if (combines && remaining >= 2 && args.is(argIndex, "aggregate")) {
            aggregate = parseAggregate(call, argIndex + 1);
            return argIndex + 2;
        }
        if (!stores && !cardinalityOnly && args.is(argIndex, "withscores")) {
            withScores = true;
            return argIndex + 1;
        }
        if (cardinalityOnly && remaining >= 2 && args.is(argIndex, "limit")) {
            limit = NumericArgs.parseLong(args, argIndex + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
            return argIndex + 2;
        }
        throw CommandError.syntax();
    }

    private Aggregate parseAggregate(Call call, int argIndex) {
        if (args.is(argIndex, "sum")) {
            return Aggregate.SUM;
        }
        if (args.is(argIndex, "min")) {
            return Aggregate.MIN;
        }
        if (args.is(argIndex, "max")) {
            return Aggregate.MAX;
        }
        if (args.is(argIndex, "count") && call.has(KeyFeature.AGGREGATE_COUNT)) {
            return Aggregate.COUNT;
        }
        throw CommandError.syntax();
    }

    /** Combines two scores. The sum of opposite infinities is 0. */
    double aggregate(double a, double b) {
        return switch (aggregate) {
            case SUM, COUNT -> notNaN(a + b);
            case MIN -> b < a ? b : a; // As in C, a NaN (infinity times 0) keeps the previous score.
            case MAX -> b > a ? b : a;
        };
    }

    private static double notNaN(double value) {
        return Double.isNaN(value) ? 0 : value;
    }

    /** An input set or sorted set with its weight. */
    static final class Source {
        private final SortedSetValue sorted;
        private final SetValue plain;
        private double weight = 1;
        private boolean ignoresScores;

        private Source(SortedSetValue sorted, SetValue plain) {
            this.sorted = sorted;
            this.plain = plain;
        }

        static Source of(@org.jspecify.annotations.Nullable KeyEntry entry) {
            SortedSetValue sorted = new SortedSetValue();
            SetValue plain = new SetValue();
            if (entry != null) {
                if (entry.value() instanceof SortedSetValue value) {
                    sorted = value;
                } else if (entry.value() instanceof SetValue value) {
                    plain = value;
                } else {
                    throw CommandError.wrongType();
                }
            }
            return new Source(sorted, plain);
        }

        int size() {
            return sorted.size() + plain.size();
        }

        double weight() {
            return weight;
        }

        /** Returns a member's unweighted score, or NaN if it is missing. */
        double score(byte[] member) {
            double score = sorted.score(member, 0, member.length);
            boolean countsAsOne = Double.isNaN(score) ? plain.contains(member, 0, member.length) : ignoresScores;
            return countsAsOne ? 1 : score;
        }

        /** Visits the members with their weighted scores until the visitor returns false. */
        void forEach(SortedSetValue.Visitor visitor) {
            sorted.forRange(
                    0,
                    sorted.size(),
                    false,
                    (member, score) -> visitor.visit(member, ignoresScores ? weight : notNaN(weight * score)));
            plain.forEachWhile(member -> visitor.visit(member, weight));
        }
    }
}
