package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ArrayValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** {@code ARGREP}. */
final class ArraySearch {
    private static final int MAX_PREDICATES = 250;
    private static final int MAX_REGEX_BYTES = 2048;

    private ArraySearch() {}

    static CallOutcome argrep(Call call) {
        Args args = call.args();
        long from = bound(args, 2);
        long to = bound(args, 3);
        List<Integer> predicateArgs = new ArrayList<>();
        boolean all = false;
        boolean withValues = false;
        boolean ignoreCase = false;
        long limit = Long.MAX_VALUE;
        for (int at = 4; at < args.count(); at++) {
            boolean more = at + 1 < args.count();
            if (more && (args.is(at, "exact") || args.is(at, "match") || args.is(at, "glob") || args.is(at, "re"))) {
                if (predicateArgs.size() == MAX_PREDICATES) {
                    throw new CommandError("ERR too many predicates, maximum is " + MAX_PREDICATES);
                } else if (args.is(at, "re") && args.length(at + 1) > MAX_REGEX_BYTES) {
                    throw new CommandError(
                            "ERR regular expression is too long, maximum is " + MAX_REGEX_BYTES + " bytes");
                }
                predicateArgs.add(at++);
            } else if (more && args.is(at, "limit")) {
                limit = ArrayArgs.limit(args, ++at);
            } else if (args.is(at, "and") || args.is(at, "or")) {
                all = args.is(at, "and");
            } else if (args.is(at, "withvalues")) {
                withValues = true;
            } else if (args.is(at, "nocase")) {
                ignoreCase = true;
            } else {
                throw CommandError.syntax();
            }
        }
        if (predicateArgs.isEmpty()) {
            throw CommandError.syntax();
        }
        Regex.Budget budget = new Regex.Budget();
        List<Predicate<byte[]>> predicates = new ArrayList<>();
        for (int at : predicateArgs) {
            predicates.add(predicate(args, at, ignoreCase, budget));
        }
        Predicate<byte[]> filter = all
                ? element -> predicates.stream().allMatch(one -> one.test(element))
                : element -> predicates.stream().anyMatch(one -> one.test(element));
        ArrayValue array = ArrayArgs.readOrEmpty(call);
        long last = array.length() - 1;
        Map<Long, byte[]> range = array.range(from == ArrayValue.NONE ? last : from, to == ArrayValue.NONE ? last : to);
        return ArrayReads.list(call.reply(), range, filter, limit, withValues);
    }

    /** Returns {@link ArrayValue#NONE} for {@code +}, the last element. */
    private static long bound(Args args, int argIndex) {
        if (args.is(argIndex, "+")) {
            return ArrayValue.NONE;
        }
        return args.is(argIndex, "-") ? 0 : ArrayArgs.index(args, argIndex);
    }

    private static Predicate<byte[]> predicate(Args args, int at, boolean ignoreCase, Regex.Budget budget) {
        byte[] pattern = args.copy(at + 1);
        if (args.is(at, "re")) {
            return new Regex(RegexParser.parse(Bytes.text(pattern), ignoreCase), budget)::isFoundIn;
        } else if (args.is(at, "glob")) {
            return element -> Glob.matches(pattern, element, ignoreCase);
        }
        Predicate<byte[]> contains = contains(pattern, ignoreCase);
        return args.is(at, "match") ? contains : element -> element.length == pattern.length && contains.test(element);
    }

    /** Searches in linear time (Knuth-Morris-Pratt). */
    private static Predicate<byte[]> contains(byte[] pattern, boolean ignoreCase) {
        int[] borders = new int[pattern.length];
        for (int at = 1; at < pattern.length; at++) {
            borders[at] = extend(pattern, borders, borders[at - 1], pattern[at], ignoreCase);
        }
        return element -> {
            int matched = 0;
            for (int at = 0; at < element.length && matched < pattern.length; at++) {
                matched = extend(pattern, borders, matched, element[at], ignoreCase);
            }
            return matched == pattern.length;
        };
    }

    private static int extend(byte[] pattern, int[] borders, int matched, byte next, boolean ignoreCase) {
        int length = matched;
        while (ignoreCase ? Bytes.lower(pattern[length]) != Bytes.lower(next) : pattern[length] != next) {
            if (length == 0) {
                return 0;
            }
            length = borders[length - 1];
        }
        return length + 1;
    }
}
