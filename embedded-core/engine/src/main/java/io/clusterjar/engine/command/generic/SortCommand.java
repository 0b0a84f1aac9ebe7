package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.PartialSort;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.store.ArrayValue;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code SORT} and {@code SORT_RO} for lists, sets and sorted sets.
 *
 * <p>ALPHA compares bytes, as Redis does without a locale. Stored results never depend on the locale in Redis either.
 */
final class SortCommand {
    /** Approximate overhead per element during the sort. */
    private static final int ELEMENT_BYTES = 64;
    /** The JVM's maximum array length. */
    private static final long MAX_RESULTS = Integer.MAX_VALUE - 8;

    /** An element and its weight: {@code score}, or {@code text} with ALPHA. */
    private record SortItem(byte[] element, double score, byte @Nullable [] text) {}

    private SortCommand() {}

    static CallOutcome sort(Call call, boolean readOnly) {
        SortOptions options = SortOptions.parse(call, readOnly);
        KeyEntry entry = call.readEntry(1);
        if (entry != null) {
            expand(call, entry);
        }
        List<byte[]> selected = entry == null ? List.of() : select(call, options, entry.value());
        return options.storeArg > 0 ? store(call, options, selected) : reply(call, options, selected);
    }

    /** Converts a sorted set to the skiplist encoding, as {@code SORT} does in Redis. */
    private static void expand(Call call, KeyEntry entry) {
        if (entry.value() instanceof SortedSetValue zset && !zset.isTable()) {
            zset.toTable();
            call.db().updateSize(entry);
        }
    }

    private static List<byte[]> select(Call call, SortOptions options, Value value) {
        long size = size(value);
        int from = (int) Math.min(Math.max(options.offset, 0), size);
        int to = options.count < 0 ? (int) size : (int) Math.min(from + Math.min(options.count, size), size);
        // Sets are unordered, but stored results and scripts must be deterministic.
        boolean ordered = value instanceof SetValue && (options.storeArg > 0 || call.isFromScript());
        checkMemory(call, value, options.unsorted && !ordered ? to - from : size, size);
        if (!options.unsorted) {
            return sorted(call, options, elements(value, 0, (int) size, false), from, to);
        } else if (ordered) {
            List<byte[]> elements = elements(value, 0, (int) size, false);
            elements.sort(Bytes::compare);
            if (options.descending) {
                Collections.reverse(elements);
            }
            return elements.subList(from, to);
        }
        return elements(value, from, to, options.descending);
    }

    /** Checks that there is memory to sort {@code count} elements of the value. */
    private static void checkMemory(Call call, Value value, long count, long size) {
        checkMemory(call, count == 0 ? 0 : count * (ELEMENT_BYTES + value.memoryBytes() / size));
    }

    private static void checkMemory(Call call, long bytes) {
        if (bytes > Memory.SMALL_BYTES && !call.mustObey() && !call.hasMemoryFor(bytes)) {
            throw CommandError.outOfMemory();
        }
    }

    private static long size(Value value) {
        return switch (value) {
            case ListValue list -> list.size();
            case SetValue set -> set.size();
            case SortedSetValue zset -> zset.size();
            case StringValue _, HashValue _, StreamValue _, ArrayValue _, ModuleValue _ ->
                throw CommandError.wrongType();
        };
    }

    /** Returns the elements in {@code [from, to)}, counted from the end if {@code reverse} is set. */
    private static List<byte[]> elements(Value value, int from, int to, boolean reverse) {
        List<byte[]> elements = new ArrayList<>(to - from);
        if (from == to) {
            return elements;
        }
        switch (value) {
            case ListValue list ->
                list.forRange(reverse ? list.size() - 1 - from : from, to - from, reverse, elements::add);
            case SortedSetValue zset ->
                zset.forRange(
                        reverse ? zset.size() - 1 - from : from,
                        to - from,
                        reverse,
                        (member, _) -> elements.add(member));
            case SetValue set -> {
                int[] index = {0};
                set.forEachWhile(member -> {
                    if (index[0] >= from) {
                        elements.add(member);
                    }
                    return ++index[0] < to;
                });
            }
            case StringValue _, HashValue _, StreamValue _, ArrayValue _, ModuleValue _ ->
                throw CommandError.wrongType();
        }
        return elements;
    }

    private static List<byte[]> sorted(Call call, SortOptions options, List<byte[]> elements, int from, int to) {
        List<SortItem> items = new ArrayList<>(elements.size());
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        boolean numeric = true;
        for (byte[] element : elements) {
            SortPattern by = options.by;
            byte[] weight = by == null ? element : by.lookup(call, element);
            if (options.alpha) {
                byte[] text = options.storeArg > 0 ? weight : truncateAtNul(weight);
                if (by != null && text != null) {
                    budget.add(text.length);
                }
                items.add(new SortItem(element, 0, text));
                continue;
            }
            try {
                items.add(new SortItem(element, weight == null ? 0 : parseScore(call, weight), null));
            } catch (InvalidNumberException _) {
                numeric = false; // Continue, because the remaining lookups count as key accesses.
            }
        }
        if (!numeric) {
            throw new CommandError("ERR One or more scores can't be converted into double");
        }
        Comparator<SortItem> order = options.alpha ? SortCommand::byText : SortCommand::byScore;
        order = options.descending ? order.reversed() : order;
        if (options.by != null && to - from < items.size()) {
            PartialSort.sort(items, order, from, to);
        } else {
            items.sort(order);
        }
        List<byte[]> sorted = new ArrayList<>(to - from);
        items.subList(from, to).forEach(item -> sorted.add(item.element));
        return sorted;
    }

    private static int byScore(SortItem a, SortItem b) {
        if (a.score != b.score) {
            return a.score < b.score ? -1 : 1;
        }
        return Bytes.compare(a.element, b.element);
    }

    private static int byText(SortItem a, SortItem b) {
        if (a.text == null || b.text == null) {
            return (a.text == null ? 0 : 1) - (b.text == null ? 0 : 1);
        }
        return Bytes.compare(a.text, b.text);
    }

    /** Truncates at the first NUL byte, like {@code strcoll}. */
    private static byte @Nullable [] truncateAtNul(byte @Nullable [] text) {
        for (int i = 0; text != null && i < text.length; i++) {
            if (text[i] == 0) {
                return java.util.Arrays.copyOf(text, i);
            }
        }
        return text;
    }

    /** Parses like {@code strtod}: skips leading whitespace, stops at a NUL byte and reads an empty string as 0. */
    private static double parseScore(Call call, byte[] text) {
        if (call.has(KeyFeature.STRICT_SORT_WEIGHTS)) {
            for (int i = 0; i < text.length && call.has(KeyFeature.DECIMAL_SCORES); i++) {
                if (text[i] == 'x' || text[i] == 'X') {
                    throw InvalidNumberException.INSTANCE;
                }
            }
            return Numbers.parseDouble(text, 0, text.length);
        }
        int end = 0;
        while (end < text.length && text[end] != 0) {
            end++;
        }
        if (end == 0) {
            return 0;
        }
        int begin = 0;
        while (begin < end && (text[begin] == ' ' || (text[begin] >= '\t' && text[begin] <= '\r'))) {
            begin++;
        }
        return Numbers.parseDouble(text, begin, end - begin);
    }

    private static CallOutcome reply(Call call, SortOptions options, List<byte[]> elements) {
        Reply reply = call.reply();
        if (options.gets.isEmpty()) {
            return reply.bulks(elements);
        }
        reply.array((long) elements.size() * options.gets.size());
        for (byte[] element : elements) {
            for (SortPattern get : options.gets) {
                byte[] found = get.lookup(call, element);
                if (found == null) {
                    reply.nullBulk();
                } else {
                    reply.bulk(found);
                }
            }
        }
        return reply.done();
    }

    private static CallOutcome store(Call call, SortOptions options, List<byte[]> elements) {
        List<byte[]> results = elements;
        if (!options.gets.isEmpty()) {
            long count = (long) elements.size() * options.gets.size();
            if (count > MAX_RESULTS) {
                throw CommandError.outOfMemory();
            }
            checkMemory(call, count * Long.BYTES);
            results = new ArrayList<>((int) count);
            MemoryBudget budget = MemoryBudget.forReply(call, null);
            for (byte[] element : elements) {
                for (SortPattern get : options.gets) {
                    byte[] found = get.lookup(call, element);
                    results.add(found == null ? Bytes.EMPTY : found);
                    budget.add(found == null ? 0 : found.length);
                }
            }
        }
        if (!results.isEmpty()) {
            call.put(options.storeArg, list(call, results), false);
            call.changed(options.storeArg, KeyEvent.LIST, "sortstore");
            call.dirty(results.size() - 1L);
        } else if (call.remove(options.storeArg)) {
            call.changed(options.storeArg, KeyEvent.GENERIC, "del");
        }
        return call.reply().integer(results.size());
    }

    private static ListValue list(Call call, List<byte[]> elements) {
        long bytes = 0;
        for (byte[] element : elements) {
            bytes += element.length;
        }
        if (bytes > Memory.SMALL_BYTES) {
            call.reserveMemory(bytes);
        }
        return ListValue.fromElements(elements, Encodings.listNodeLimit(call.config()));
    }
}
