package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.store.CommandSink;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the keys of frozen slots, or the functions and module definitions of a master, as commands. The stream is cut
 * into chunks at any byte, so a value can be larger than a reply. Confined to the node's thread.
 *
 * <pre>
 * database:4  count:4  (length:4  argument) * count      one command
 * </pre>
 */
public final class SlotExporter {
    public static final int CHUNK_BYTES = 1 << 18;

    private final Engine engine;
    private final Keyspace databases;
    private final SlotSet slots;
    private final @Nullable Disk disk;
    /** The encoded parts that no chunk has taken completely. */
    private final Deque<ByteBuffer> parts = new ArrayDeque<>();
    /** The remaining keys of the current slot and database. */
    private final Deque<byte[]> keys = new ArrayDeque<>();

    private @Nullable SpooledKey large;
    private int slot;
    private int database = -1;

    /** Without a disk, each key is one command, so the target never has a part of one. */
    SlotExporter(Engine engine, SlotSet slots, @Nullable Disk disk) {
        this.disk = disk;
        this.engine = engine;
        this.slots = slots;
        databases = engine.dataset().databases();
        slot = slots.next(0);
    }

    static SlotExporter ofDefinitions(Engine engine) {
        SlotExporter exporter = new SlotExporter(engine, new SlotSet(), null);
        for (byte[] source : engine.dataset().libraries().clientSources()) {
            exporter.add(0, "FUNCTION", "LOAD", source);
        }
        CommandSink sink = new CommandSink() {
            @Override
            public void command(Object... args) {
                exporter.add(0, args);
            }

            @Override
            public boolean element(String command, byte[]... args) {
                throw new IllegalStateException("Auxiliary data has no key for command=" + command);
            }

            @Override
            public void restore(byte[] key, Value value) {
                throw new IllegalStateException("type=" + value.typeName() + " must override rewriteAof");
            }
        };
        exporter.databases.auxiliary().forEach(value -> value.rewriteAof(Bytes.EMPTY, sink));
        return exporter;
    }

    /**
     * Returns the next chunk, which is empty at the end.
     *
     * @throws java.io.UncheckedIOException if there is not enough memory to encode a value
     */
    byte[] read() {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        while (chunk.size() < CHUNK_BYTES && (!parts.isEmpty() || encodeNextPart() || encodeNextKey())) {
            ByteBuffer part = parts.element();
            int length = Math.min(part.remaining(), CHUNK_BYTES - chunk.size());
            chunk.write(part.array(), part.position(), length);
            if (!part.position(part.position() + length).hasRemaining()) {
                parts.remove();
            }
        }
        return chunk.toByteArray();
    }

    private boolean encodeNextPart() {
        byte[][] command = large == null ? null : large.next();
        if (command == null) {
            close();
            return false;
        }
        add(database, (Object[]) command);
        return true;
    }

    /** Deletes the copy of a large key. */
    void close() {
        if (large != null) {
            large.close();
            large = null;
        }
    }

    private boolean encodeNextKey() {
        long nowMs = engine.env().nowMs();
        while (hasNextKey()) {
            byte[] key = keys.remove();
            KeyEntry entry = databases.db(database).find(key);
            if (entry != null && !entry.isExpired(nowMs)) {
                Value value = entry.value();
                if (disk != null && SpooledKey.isLarge(value)) {
                    large = new SpooledKey(engine.env(), disk, key, value, entry.expireAtMs());
                    return encodeNextPart();
                }
                // The TTL is relative, as in MIGRATE, because the clocks of the machines can differ.
                long ttlMs = entry.expireAtMs() == KeyEntry.NEVER ? 0 : Math.max(1, entry.expireAtMs() - nowMs);
                byte[] payload = DumpPayload.encode(
                        engine.env().config().profile().rdbDialect(),
                        value,
                        engine.env().config().flag(ConfigKey.RDBCOMPRESSION),
                        engine.env().memory()::canAllocate);
                add(database, "RESTORE", key, ttlMs, payload);
                return true;
            }
        }
        return false;
    }

    private boolean hasNextKey() {
        while (keys.isEmpty() && slot >= 0) {
            if (++database == databases.count()) {
                database = -1;
                slot = slots.next(slot + 1);
            } else {
                keys.addAll(databases.db(database).keysInSlot(slot, Integer.MAX_VALUE));
            }
        }
        return !keys.isEmpty();
    }

    private void add(int db, Object... args) {
        addNumber(db);
        addNumber(args.length);
        Arrays.stream(args)
                .map(arg -> arg instanceof byte[] bytes ? bytes : Bytes.latin1(arg.toString()))
                .forEach(bytes -> {
                    addNumber(bytes.length);
                    parts.add(ByteBuffer.wrap(bytes));
                });
    }

    private void addNumber(int number) {
        parts.add(ByteBuffer.allocate(Integer.BYTES).putInt(0, number));
    }
}
