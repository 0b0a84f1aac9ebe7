package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;

/** A range of a sorted set by rank, score or member, which resolves to a range of ranks. */
interface MemberRange {
    /** Returns the rank of the first member in the range. */
    int first(SortedSetValue set);

    /** Returns the rank after the last member in the range. Can be less than {@link #first}. */
    int end(SortedSetValue set);

    /** Parses a range from the arguments at {@code min} and {@code max}. */
    static MemberRange parse(Call call, int min, int max, RangeKind kind) {
        Args args = call.args();
        return switch (kind) {
            case RANK -> new ByRank(NumericArgs.parseLong(args, min), NumericArgs.parseLong(args, max), false);
            case SCORE -> ByScore.parse(call, min, max);
            case LEX -> ByLex.parse(args, min, max);
        };
    }

    /** A range of ranks. Negative ranks count from the end, and {@code reverse} selects descending order. */
    record ByRank(long start, long stop, boolean reverse) implements MemberRange {
        @Override
        public int first(SortedSetValue set) {
            return reverse ? set.size() - to(set) : from(set);
        }

        @Override
        public int end(SortedSetValue set) {
            return reverse ? set.size() - from(set) : to(set);
        }

        private int from(SortedSetValue set) {
            long from = start < 0 ? Math.max(0, start + set.size()) : start;
            return (int) Math.min(from, set.size());
        }

        private int to(SortedSetValue set) {
            long to = stop < 0 ? stop + set.size() : stop;
            return (int) Math.max(0, Math.min(to, set.size() - 1L) + 1);
        }
    }

    /** A score range. An open bound is exclusive. */
    record ByScore(double min, boolean minOpen, double max, boolean maxOpen) implements MemberRange {
        private static final String NOT_A_FLOAT = "ERR min or max is not a float";

        static ByScore parse(Call call, int minArg, int maxArg) {
            NumericArgs.checkDecimal(call, minArg, NOT_A_FLOAT);
            NumericArgs.checkDecimal(call, maxArg, NOT_A_FLOAT);
            Args args = call.args();
            boolean minOpen = isOpen(args, minArg);
            boolean maxOpen = isOpen(args, maxArg);
            return new ByScore(parseScore(args, minArg, minOpen), minOpen, parseScore(args, maxArg, maxOpen), maxOpen);
        }

        private static boolean isOpen(Args args, int argIndex) {
            return args.length(argIndex) > 0 && args.buffer()[args.offset(argIndex)] == '(';
        }

        /** Parses like {@code strtod}: an empty string is 0, and an overflow is infinite. */
        private static double parseScore(Args args, int argIndex, boolean open) {
            int skip = open ? 1 : 0;
            int length = args.length(argIndex) - skip;
            if (length == 0) {
                return 0;
            }
            try {
                return Numbers.parseDouble(args.buffer(), args.offset(argIndex) + skip, length);
            } catch (InvalidNumberException _) {
                String text = Bytes.text(args.buffer(), args.offset(argIndex) + skip, length);
                if (text.stripLeading().matches("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?")) {
                    return Double.parseDouble(text);
                }
                throw new CommandError(NOT_A_FLOAT);
            }
        }

        @Override
        public int first(SortedSetValue set) {
            return set.countBelow(min, minOpen);
        }

        @Override
        public int end(SortedSetValue set) {
            return set.countBelow(max, !maxOpen);
        }
    }

    /** A lexicographical range. */
    record ByLex(Bound min, Bound max) implements MemberRange {
        static ByLex parse(Args args, int minArg, int maxArg) {
            return new ByLex(Bound.parse(args, minArg), Bound.parse(args, maxArg));
        }

        @Override
        public int first(SortedSetValue set) {
            return min.count(set, min.open);
        }

        @Override
        public int end(SortedSetValue set) {
            return max.count(set, !max.open);
        }
    }

    /** A lexicographical bound: {@code -}, {@code +}, {@code [member} or {@code (member}. */
    record Bound(int infinity, byte[] member, boolean open) {
        static Bound parse(Args args, int argIndex) {
            int length = args.length(argIndex);
            int prefix = length == 0 ? 0 : args.buffer()[args.offset(argIndex)];
            if (length == 1 && (prefix == '-' || prefix == '+')) {
                return new Bound(prefix == '-' ? -1 : 1, Bytes.EMPTY, true);
            }
            if (prefix != '(' && prefix != '[') {
                throw new CommandError("ERR min or max not valid string range item");
            }
            int from = args.offset(argIndex) + 1;
            return new Bound(0, java.util.Arrays.copyOfRange(args.buffer(), from, from + length - 1), prefix == '(');
        }

        int count(SortedSetValue set, boolean orEqual) {
            return infinity < 0 ? 0 : infinity > 0 ? set.size() : set.countBelow(member, orEqual);
        }
    }
}
