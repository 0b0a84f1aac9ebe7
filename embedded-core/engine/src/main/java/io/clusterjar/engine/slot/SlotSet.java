package io.clusterjar.engine.slot;

import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A set of hash slots. Not thread-safe.
 *
 * <p>Bus packets carry a bitmap of 16384 bits. In memory, only the words between the first and the last slot are
 * stored, because each node keeps one set per peer and most are empty or narrow in a large cluster.
 */
public final class SlotSet {
    /** Length of the bitmap in a bus packet. */
    public static final int LENGTH_BYTES = Slots.COUNT / 8;

    private static final int WORDS = Slots.COUNT / 64;
    private static final long[] NO_WORDS = {};
    private static final byte[] NO_SLOTS = new byte[LENGTH_BYTES];

    /** Bitmap words {@code base} to {@code base + words.length - 1}. All other words are 0. */
    private long[] words = NO_WORDS;

    private int base;
    private int count;

    public SlotSet() {}

    public SlotSet(SlotSet other) {
        words = other.words.length == 0 ? NO_WORDS : other.words.clone();
        base = other.base;
        count = other.count;
    }

    private long word(int index) {
        int at = index - base;
        return at >= 0 && at < words.length ? words[at] : 0;
    }

    /** Extends the array to include the words {@code first} to {@code last}. */
    private void ensureWords(int first, int last) {
        if (words.length == 0) {
            base = first;
            words = new long[last - first + 1];
        } else if (first < base || last >= base + words.length) {
            int from = Math.min(first, base);
            int to = Math.max(last, base + words.length - 1);
            long[] wider = new long[to - from + 1];
            System.arraycopy(words, 0, wider, base - from, words.length);
            words = wider;
            base = from;
        }
    }

    public static SlotSet of(SlotSpan... ranges) {
        SlotSet set = new SlotSet();
        for (SlotSpan range : ranges) {
            set.set(range.first(), range.last());
        }
        return set;
    }

    public boolean get(int slot) {
        return (word(slot >> 6) & (1L << slot)) != 0;
    }

    /** Adds a slot. Returns true if it was absent. */
    public boolean set(int slot) {
        if (get(slot)) {
            return false;
        }
        ensureWords(slot >> 6, slot >> 6);
        words[(slot >> 6) - base] |= 1L << slot;
        count++;
        return true;
    }

    /** Adds the slots from {@code first} to {@code last}, inclusive. */
    public void set(int first, int last) {
        if (first > last) {
            return;
        }
        ensureWords(first >> 6, last >> 6);
        for (int word = first >> 6; word <= last >> 6; word++) {
            long bits = -1L;
            if (word == first >> 6) {
                bits &= -1L << first;
            }
            if (word == last >> 6) {
                bits &= -1L >>> (63 - (last & 63));
            }
            count += Long.bitCount(bits & ~words[word - base]);
            words[word - base] |= bits;
        }
    }

    public void addAll(SlotSet other) {
        if (other.isEmpty()) {
            return;
        }
        ensureWords(other.base, other.base + other.words.length - 1);
        count = 0;
        for (int i = 0; i < words.length; i++) {
            words[i] |= other.word(base + i);
            count += Long.bitCount(words[i]);
        }
    }

    public void removeAll(SlotSet other) {
        if (isEmpty() || other.isEmpty()) {
            return;
        }
        count = 0;
        for (int i = 0; i < words.length; i++) {
            words[i] &= ~other.word(base + i);
            count += Long.bitCount(words[i]);
        }
        if (count == 0) {
            words = NO_WORDS;
        }
    }

    /** Removes a slot. Returns true if it was present. */
    public boolean clear(int slot) {
        if (!get(slot)) {
            return false;
        }
        words[(slot >> 6) - base] &= ~(1L << slot);
        if (--count == 0) {
            words = NO_WORDS;
        }
        return true;
    }

    public void clear() {
        words = NO_WORDS;
        count = 0;
    }

    public int count() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Returns the first slot at or after {@code from}, or -1. */
    public int next(int from) {
        if (from >= Slots.COUNT) {
            return -1;
        }
        int at = Math.max(0, (from >> 6) - base);
        if (at >= words.length) {
            return -1;
        }
        long bits = words[at] & (at + base > from >> 6 ? -1L : -1L << from);
        while (bits == 0) {
            if (++at == words.length) {
                return -1;
            }
            bits = words[at];
        }
        return (at + base << 6) + Long.numberOfTrailingZeros(bits);
    }

    /** Returns the first absent slot at or after {@code from}, or {@link Slots#COUNT}. */
    private int nextAbsent(int from) {
        int word = from >> 6;
        long bits = ~word(word) & (-1L << from);
        while (bits == 0) {
            if (++word == WORDS) {
                return Slots.COUNT;
            }
            bits = ~word(word);
        }
        return (word << 6) + Long.numberOfTrailingZeros(bits);
    }

    /** Visits the slots in ascending order. */
    public void forEach(IntConsumer consumer) {
        for (int slot = next(0); slot >= 0; slot = next(slot + 1)) {
            consumer.accept(slot);
        }
    }

    /** Returns the maximal contiguous ranges in ascending order. */
    public List<SlotSpan> ranges() {
        List<SlotSpan> ranges = new ArrayList<>();
        int slot = next(0);
        while (slot >= 0) {
            int end = nextAbsent(slot);
            ranges.add(new SlotSpan(slot, end - 1));
            slot = next(end);
        }
        return ranges;
    }

    /** Returns the {@link #ranges} as in {@code CLUSTER NODES}. */
    public List<String> rangeTexts() {
        List<String> texts = new ArrayList<>();
        for (SlotSpan range : ranges()) {
            texts.add(range.toString());
        }
        return List.copyOf(texts);
    }

    /** Returns the bus packet bitmap, in which slot {@code s} is bit {@code s % 8} of byte {@code s / 8}. */
    public byte[] toBytes() {
        byte[] bytes = new byte[LENGTH_BYTES];
        writeTo(bytes, 0);
        return bytes;
    }

    public void writeTo(byte[] packet, int offset) {
        System.arraycopy(NO_SLOTS, 0, packet, offset, LENGTH_BYTES);
        for (int i = 0; i < words.length; i++) {
            Bytes.putLongLe(packet, offset + (base + i) * Long.BYTES, words[i]);
        }
    }

    public static SlotSet fromBytes(byte[] packet, int offset) {
        SlotSet set = new SlotSet();
        int firstByte = Arrays.mismatch(packet, offset, offset + LENGTH_BYTES, NO_SLOTS, 0, LENGTH_BYTES);
        if (firstByte < 0) {
            return set;
        }
        int first = firstByte / Long.BYTES;
        int last = WORDS - 1;
        while (wordAt(packet, offset, last) == 0) {
            last--;
        }
        set.ensureWords(first, last);
        for (int i = first; i <= last; i++) {
            long word = wordAt(packet, offset, i);
            set.words[i - first] = word;
            set.count += Long.bitCount(word);
        }
        return set;
    }

    /** Returns true if the bitmap at {@code offset} equals this set. */
    public boolean matches(byte[] packet, int offset) {
        int begin = base * Long.BYTES;
        int end = words.length == 0 ? begin : begin + words.length * Long.BYTES;
        if (!Arrays.equals(packet, offset, offset + begin, NO_SLOTS, 0, begin)
                || !Arrays.equals(packet, offset + end, offset + LENGTH_BYTES, NO_SLOTS, end, LENGTH_BYTES)) {
            return false;
        }
        for (int i = 0; i < words.length; i++) {
            if (wordAt(packet, offset, base + i) != words[i]) {
                return false;
            }
        }
        return true;
    }

    private static long wordAt(byte[] packet, int offset, int index) {
        return Bytes.longLe(packet, offset + index * Long.BYTES);
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof SlotSet set) || count != set.count) {
            return false;
        }
        for (int i = 0; i < words.length; i++) {
            if (words[i] != set.word(base + i)) {
                return false;
            }
        }
        return true; // the counts are equal, so the other set has no further slots
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = 0; i < words.length; i++) {
            if (words[i] != 0) {
                hash = (31 * hash + base + i) * 31 + Long.hashCode(words[i]);
            }
        }
        return hash;
    }

    /** Returns the space-separated ranges, as in {@code CLUSTER NODES}. */
    @Override
    public String toString() {
        return String.join(" ", rangeTexts());
    }
}
