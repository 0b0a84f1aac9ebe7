package io.clusterjar.engine.command.set;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.SetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Union, intersection and difference of sets. A missing key counts as an empty set. */
final class SetAlgebra {

    private SetAlgebra() {}

    static CallOutcome sunion(Call call) {
        return SetReads.replyMembers(call.reply(), union(call, lookupSets(call, 1), false));
    }

    static CallOutcome sunionstore(Call call) {
        return store(call, union(call, lookupSets(call, 2), true), "sunionstore");
    }

    static CallOutcome sdiff(Call call) {
        return SetReads.replyMembers(call.reply(), difference(call, lookupSets(call, 1), false));
    }

    static CallOutcome sdiffstore(Call call) {
        return store(call, difference(call, lookupSets(call, 2), true), "sdiffstore");
    }

    static CallOutcome sinter(Call call) {
        List<byte[]> common = new ArrayList<>();
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        intersect(sortBySize(lookupSets(call, 1)), member -> {
            budget.add(member.length);
            return common.add(member);
        });
        call.reply().set(common.size());
        common.forEach(call.reply()::bulk);
        return call.reply().done();
    }

    static CallOutcome sinterstore(Call call) {
        EncodingLimits limits = Encodings.limits(call.config());
        List<SetValue> sets = sortBySize(lookupSets(call, 2));
        // Start with an intset if the smallest set is one. Otherwise start with a listpack, even for integers.
        SetValue result =
                sets.isEmpty() || sets.getFirst().intset() != null ? new SetValue() : new SetValue(new Listpack());
        MemoryBudget budget = MemoryBudget.forStore(call, result);
        intersect(sets, member -> {
            result.add(member, 0, member.length, limits);
            budget.add(member.length);
            return true;
        });
        result.toIntset(limits);
        return store(call, result, "sinterstore");
    }

    static CallOutcome sintercard(Call call) {
        Args args = call.args();
        long keys = NumericArgs.parseLong(args, 1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (keys > args.count() - 2) {
            throw new CommandError("ERR Number of keys can't be greater than number of args");
        }
        long limit = 0;
        for (int argIndex = 2 + (int) keys; argIndex < args.count(); argIndex += 2) {
            if (!args.is(argIndex, "limit") || argIndex + 1 == args.count()) {
                throw CommandError.syntax();
            }
            limit = NumericArgs.parseLong(args, argIndex + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
        }
        long maxCount = limit == 0 ? Long.MAX_VALUE : limit;
        long[] count = {0};
        intersect(sortBySize(lookupSets(call, 2, 2 + (int) keys)), _ -> ++count[0] < maxCount);
        return call.reply().integer(count[0]);
    }

    private static List<@Nullable SetValue> lookupSets(Call call, int firstArg) {
        return lookupSets(call, firstArg, call.args().count());
    }

    private static List<@Nullable SetValue> lookupSets(Call call, int firstArg, int endArg) {
        List<@Nullable SetValue> sets = new ArrayList<>(endArg - firstArg);
        for (int argIndex = firstArg; argIndex < endArg; argIndex++) {
            sets.add(call.read(argIndex, SetValue.class));
        }
        return sets;
    }

    private static SetValue union(Call call, List<@Nullable SetValue> sets, boolean stored) {
        EncodingLimits limits = Encodings.limits(call.config());
        SetValue result = new SetValue();
        MemoryBudget budget = stored ? MemoryBudget.forStore(call, result) : MemoryBudget.forReply(call, result);
        sets.forEach(set -> addAll(result, set, limits, budget));
        return result;
    }

    private static void addAll(SetValue to, @Nullable SetValue from, EncodingLimits limits, MemoryBudget budget) {
        if (from != null) {
            from.forEachWhile(member -> {
                to.add(member, 0, member.length, limits);
                budget.add(member.length);
                return true;
            });
        }
    }

    /**
     * Computes the difference by the cheaper method: probe the other sets for each member, or remove all their members.
     */
    private static SetValue difference(Call call, List<@Nullable SetValue> sets, boolean stored) {
        EncodingLimits limits = Encodings.limits(call.config());
        SetValue result = new SetValue();
        SetValue first = sets.getFirst();
        if (first == null) {
            return result;
        }
        MemoryBudget budget = stored ? MemoryBudget.forStore(call, result) : MemoryBudget.forReply(call, result);
        List<SetValue> others = new ArrayList<>(sets.size());
        long members = first.size();
        for (SetValue other : sets.subList(1, sets.size())) {
            if (other != null) {
                others.add(other);
                members += other.size();
            }
        }
        if ((long) first.size() * (others.size() + 1) / 2 > members) {
            addAll(result, first, limits, budget);
            for (SetValue other : others) {
                other.forEachWhile(member -> {
                    result.remove(member, 0, member.length);
                    return result.size() > 0;
                });
            }
            return result;
        }
        first.forEachWhile(member -> {
            for (SetValue other : others) {
                if (other.contains(member, 0, member.length)) {
                    return true;
                }
            }
            result.add(member, 0, member.length, limits);
            budget.add(member.length);
            return true;
        });
        return result;
    }

    /**
     * Sorts the sets by ascending size. Returns an empty list if one is missing, because the intersection is then
     * empty.
     */
    private static List<SetValue> sortBySize(List<@Nullable SetValue> sets) {
        List<SetValue> sorted = new ArrayList<>(sets.size());
        for (SetValue set : sets) {
            if (set == null) {
                return List.of();
            }
            sorted.add(set);
        }
        sorted.sort(Comparator.comparingInt(SetValue::size));
        return sorted;
    }

    /** Visits the common members until the visitor returns false. */
    private static void intersect(List<SetValue> sets, Predicate<byte[]> visitor) {
        if (sets.isEmpty()) {
            return;
        }
        sets.get(0).forEachWhile(member -> {
            for (int i = 1; i < sets.size(); i++) {
                if (!sets.get(i).contains(member, 0, member.length)) {
                    return true;
                }
            }
            return visitor.test(member);
        });
    }

    private static CallOutcome store(Call call, SetValue result, String event) {
        if (result.size() > 0) {
            call.put(1, result, false);
            call.changed(1, KeyEvent.SET, event);
        } else if (call.remove(1)) {
            call.changed(1, KeyEvent.GENERIC, "del");
        }
        return call.reply().integer(result.size());
    }
}
