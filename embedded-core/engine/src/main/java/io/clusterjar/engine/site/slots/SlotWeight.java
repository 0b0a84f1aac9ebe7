package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.RdbOutput;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.function.Consumer;

/**
 * The reply to {@link SlotRequest#WEIGH}. Later versions may append fields. Only slots that exceed one batch count.
 *
 * @param heapBytes the limit of the node's heap
 * @param dataBytes the heap that all keys of the node take
 * @param slot the slot that needs the most heap at its target, or -1
 * @param slotBytes that amount
 * @param moduleBytes the encoded size of the largest value of a module, which moves in one piece
 */
public record SlotWeight(long heapBytes, long dataBytes, int slot, long slotBytes, long moduleBytes) {
    private static final int FIELD_COUNT = 5;

    static SlotWeight of(Engine engine, SlotSet slots) {
        Keyspace keys = engine.dataset().databases();
        RdbDialect dialect = engine.env().config().profile().rdbDialect();
        LongSummaryStatistics modules = new LongSummaryStatistics();
        int heaviest = -1;
        long heaviestBytes = 0;
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
            if (sizeOf(keys, slot) <= SlotRequests.MAX_MOVE_BYTES) {
                continue;
            }
            LongSummaryStatistics sizes = new LongSummaryStatistics();
            forEach(keys, slot, entry -> {
                if (!entry.isOffHeap() || entry.isStoredInParts()) {
                    Value value = entry.value();
                    sizes.accept(entry.key().length + sizeOf(value));
                    modules.accept(value instanceof ModuleValue ? encodedSizeOf(value, dialect) : 0);
                }
            });
            long bytes = keys.db(0).usesOffHeap() ? sizes.getMax() : sizes.getSum();
            if (bytes > heaviestBytes) {
                heaviest = slot;
                heaviestBytes = bytes;
            }
        }
        long dataBytes = keys.all().stream().mapToLong(Database::memoryBytes).sum();
        return new SlotWeight(
                engine.env().memory().capacityBytes(),
                dataBytes,
                heaviest,
                heaviestBytes,
                Math.max(0, modules.getMax()));
    }

    /** Estimates the bytes that a move of a slot transfers. Decodes no off-heap value. */
    static long sizeOf(Keyspace keys, int slot) {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        forEach(keys, slot, entry -> sizes.accept(entry.key().length + sizeOf(entry)));
        return sizes.getSum();
    }

    private static long sizeOf(KeyEntry entry) {
        if (!entry.isOffHeap()) {
            return sizeOf(entry.value());
        }
        try (ByteSource stored = entry.openStored()) {
            return stored.lengthBytes();
        }
    }

    private static long sizeOf(Value value) {
        return value instanceof StringValue text ? text.lengthBytes() : value.memoryBytes();
    }

    private static long encodedSizeOf(Value value, RdbDialect dialect) {
        LongSummaryStatistics pieces = new LongSummaryStatistics();
        RdbOutput out = new RdbOutput((_, _, length) -> pieces.accept(length), false, _ -> false);
        out.value(value, dialect);
        out.flush();
        return pieces.getSum();
    }

    private static void forEach(Keyspace keys, int slot, Consumer<KeyEntry> visitor) {
        for (Database db : keys.all()) {
            if (db.countInSlot(slot) > 0) {
                db.forEachInSlot(slot, visitor);
            }
        }
    }

    /** Parses the result of {@link #toString}, or throws an {@link IllegalArgumentException}. */
    public static SlotWeight parse(String text) {
        long[] fields = Arrays.stream(text.split(" ", -1))
                .limit(FIELD_COUNT)
                .mapToLong(Long::parseLong)
                .toArray();
        if (fields.length < FIELD_COUNT) {
            throw new IllegalArgumentException("expected " + FIELD_COUNT + " fields");
        }
        return new SlotWeight(fields[0], fields[1], (int) fields[2], fields[3], fields[4]);
    }

    @Override
    public String toString() {
        return heapBytes + " " + dataBytes + " " + slot + " " + slotBytes + " " + moduleBytes;
    }
}
