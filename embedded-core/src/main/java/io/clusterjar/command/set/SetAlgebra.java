package io.clusterjar.command.set;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Encodings;
import io.clusterjar.command.Growth;
import io.clusterjar.command.KeyEvent;
import io.clusterjar.command.Words;
import io.clusterjar.protocol.Args;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.Listpack;
import io.clusterjar.store.SetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Union, intersection and difference of sets. A missing key counts as an empty set. */
final class SetAlgebra {

    private SetAlgebra() {}

    static CallOutcome sunion(Call call) {
        return SetReads.members(call.reply(), union(call, sets(call, 1), false));
    }

    static CallOutcome sunionstore(Call call) {
        return store(call, union(call, sets(call, 2), true), "sunionstore");
    }

    static CallOutcome sdiff(Call call) {
        return SetReads.members(call.reply(), difference(call, sets(call, 1), false));
    }

    static CallOutcome sdiffstore(Call call) {
        return store(call, difference(call, sets(call, 2), true), "sdiffstore");
    }

    static CallOutcome sinter(Call call) {
        List<byte[]> common = new ArrayList<>();
        Growth growth = Growth.toReply(call, null);
        intersect(bySize(sets(call, 1)), member -> {
            growth.add(member.length);
            return common.add(member);
        });
        call.reply().set(common.size());
        common.forEach(call.reply()::bulk);
        return call.reply().done();
    }

    static CallOutcome sinterstore(Call call) {
        EncodingLimits limits = Encodings.limits(call.config());
        List<SetValue> sets = bySize(sets(call, 2));
        // Start with an intset if the smallest set is one. Otherwise start with a listpack, even for integers.
        SetValue result =
                sets.isEmpty() || sets.get(0).intset() != null ? new SetValue() : new SetValue(new Listpack());
        Growth growth = Growth.toStore(call, result);
        intersect(sets, member -> {
            result.add(member, 0, member.length, limits);
            growth.add(member.length);
            return true;
        });
        result.toIntset(limits);
        return store(call, result, "sinterstore");
    }

    static CallOutcome sintercard(Call call) {
        Args args = call.args();
        long keys = Words.integer(args, 1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (keys > args.count() - 2) {
            throw new CommandError("ERR Number of keys can't be greater than number of args");
        }
        long limit = 0;
        for (int word = 2 + (int) keys; word < args.count(); word += 2) {
            if (!args.is(word, "limit") || word + 1 == args.count()) {
                throw CommandError.syntax();
            }
            limit = Words.integer(args, word + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
        }
        long most = limit == 0 ? Long.MAX_VALUE : limit;
        long[] count = {0};
        intersect(bySize(sets(call, 2, 2 + (int) keys)), member -> ++count[0] < most);
        return call.reply().integer(count[0]);
    }

    private static List<@Nullable SetValue> sets(Call call, int firstWord) {
        return sets(call, firstWord, call.args().count());
    }

    private static List<@Nullable SetValue> sets(Call call, int firstWord, int endWord) {
        List<@Nullable SetValue> sets = new ArrayList<>(endWord - firstWord);
        for (int word = firstWord; word < endWord; word++) {
            sets.add(call.read(word, SetValue.class));
        }
        return sets;
    }

    private static SetValue union(Call call, List<@Nullable SetValue> sets, boolean stays) {
        EncodingLimits limits = Encodings.limits(call.config());
        SetValue result = new SetValue();
        Growth growth = stays ? Growth.toStore(call, result) : Growth.toReply(call, result);
        sets.forEach(set -> addAll(result, set, limits, growth));
        return result;
    }

    private static void addAll(SetValue to, @Nullable SetValue from, EncodingLimits limits, Growth growth) {
        if (from != null) {
            from.forEachWhile(member -> {
                to.add(member, 0, member.length, limits);
                growth.add(member.length);
                return true;
            });
        }
    }

    /**
     * Computes the difference by the cheaper method: probe the other sets for each member, or remove all their members.
     */
    private static SetValue difference(Call call, List<@Nullable SetValue> sets, boolean stays) {
        EncodingLimits limits = Encodings.limits(call.config());
        SetValue result = new SetValue();
        SetValue first = sets.get(0);
        if (first == null) {
            return result;
        }
        Growth growth = stays ? Growth.toStore(call, result) : Growth.toReply(call, result);
        List<SetValue> others = new ArrayList<>(sets.size());
        long members = first.size();
        for (SetValue other : sets.subList(1, sets.size())) {
            if (other != null) {
                others.add(other);
                members += other.size();
            }
        }
        if ((long) first.size() * (others.size() + 1) / 2 > members) {
            addAll(result, first, limits, growth);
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
            growth.add(member.length);
            return true;
        });
        return result;
    }

    /**
     * Sorts the sets by ascending size. Returns an empty list if one is missing, because the intersection is then
     * empty.
     */
    private static List<SetValue> bySize(List<@Nullable SetValue> sets) {
        List<SetValue> bySize = new ArrayList<>(sets.size());
        for (SetValue set : sets) {
            if (set == null) {
                return List.of();
            }
            bySize.add(set);
        }
        bySize.sort(Comparator.comparingInt(SetValue::size));
        return bySize;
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
