package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.store.ArrayValue;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.StreamCursor;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link LargeValue} to short commands, one at a time. They are Redis' own, so every replica and every reader
 * of the AOF understands them. The key exists from the first command until its content is complete. Not thread-safe.
 */
public final class ValueCommands implements AutoCloseable {
    /** The names of all commands. The first argument of each is the key. */
    public static final Set<String> NAMES = Set.of(
            "RESTORE", "SETRANGE", "RPUSH", "SADD", "ZADD", "HSET", "HPEXPIREAT", "XADD", "XSETID", "ARMSET", "ARSEEK");

    private static final int BATCH_BYTES = 1 << 16;
    private static final int BATCH_ARGUMENTS = 2048;

    private final LargeValue value;
    private final int type;
    private final byte[] key;
    private final Memory memory;
    private final List<ByteSource> sources = new ArrayList<>();
    /** The remaining work. Each call reads a little, and returns false once its step is complete. */
    private final Deque<BooleanSupplier> steps = new ArrayDeque<>();

    private final Deque<byte[][]> ready = new ArrayDeque<>();
    /** The variadic command that is being filled. */
    private final List<byte[]> batch = new ArrayList<>();

    private long batchBytes;

    ValueCommands(LargeValue value, byte[] key, Memory memory) {
        this.value = value;
        this.key = key;
        this.memory = memory;
        type = value.type();
        repeat(1, this::plan);
    }

    /**
     * Returns the next command, or null at the end.
     *
     * @throws CorruptRdbException if the value is malformed
     * @throws java.io.UncheckedIOException if the file cannot be read, or memory is short
     */
    public byte @Nullable [][] next() {
        while (ready.isEmpty() && !steps.isEmpty()) {
            if (!steps.element().getAsBoolean()) {
                steps.remove();
                endBatch();
            }
        }
        return ready.poll();
    }

    private void plan() {
        planner(open(value.extent().offset())).run();
    }

    private Runnable planner(RdbInput in) {
        return switch (value.layout()) {
            case STRING -> () -> planString(new RdbStringReader(in));
            case PACKED_LIST, PACKED_SET, PACKED_SORTED_SET, PACKED_HASH, PACKED_HASH_WITH_TTLS, MODULE ->
                () -> add("RESTORE", 0, rest(in, 0));
            case LIST -> () -> repeat(in.count(), () -> readListNode(in));
            case SET -> () -> repeat(in.count(), () -> addElement("SADD", in.string()));
            case SORTED_SET -> () -> repeat(in.count(), () -> readScoredMember(in));
            case HASH -> () -> repeat(in.count(), () -> addElement("HSET", in.string(), in.string()));
            case HASH_WITH_TTLS ->
                () -> {
                    planFields(in, false);
                    planFields(open(value.extent().offset()), true);
                };
            case STREAM -> () -> planStream(in, open(value.extent().tailOffset()));
            case ARRAY -> () -> planArray(in);
        };
    }

    /** Omits the zeros of a sparse bitmap. */
    private void planString(RdbStringReader string) {
        steps.add(() -> {
            int position = string.position();
            byte[] piece = string.next();
            if (!string.hasNext() || !Arrays.equals(piece, new byte[piece.length])) {
                add("SETRANGE", position, piece);
            }
            return string.hasNext();
        });
    }

    private void readListNode(RdbInput in) {
        if (type == RdbType.LIST) {
            addElement("RPUSH", in.string());
            return;
        }
        Listpack node = new RdbValueReader(in, EncodingLimits.DEFAULT).listNode(type);
        for (int at = node.first(); at != Listpack.NONE; at = node.next(at)) {
            addElement("RPUSH", node.get(at));
        }
    }

    private void readScoredMember(RdbInput in) {
        byte[] member = in.string();
        addElement("ZADD", Bytes.latin1(Numbers.formatDouble(RdbValueReader.score(in, type))), member);
    }

    /** Plans one pass over a hash, for its values or for its TTLs. */
    private void planFields(RdbInput in, boolean ttls) {
        boolean valkey = in.dialect().hasValkeyFieldExpiry();
        long earliestMs = type == RdbType.HASH_METADATA ? RdbFieldTtlReader.earliestMs(in) : 1;
        repeat(in.count(), () -> {
            long redisMs = valkey ? KeyEntry.NEVER : RdbFieldTtlReader.redisTime(in, earliestMs);
            byte[] field = in.string();
            if (ttls) {
                in.skipString();
            } else {
                addElement("HSET", field, in.string());
            }
            long atMs = valkey ? RdbFieldTtlReader.valkeyTime(in) : redisMs;
            if (ttls && atMs != KeyEntry.NEVER) {
                add("HPEXPIREAT", atMs, "FIELDS", 1, field);
            }
        });
    }

    /**
     * Begins with an empty stream that has the groups. No other command restores the times of consumers, or a pending
     * entry that has been trimmed.
     */
    private void planStream(RdbInput in, RdbInput tail) {
        boolean legacy = type == RdbType.STREAM_LISTPACKS;
        long length = tail.length();
        StreamId lastId = RdbStreamReader.id(tail);
        if (!legacy) {
            RdbStreamReader.id(tail); // the first ID follows from the entries
        }
        StreamId maxDeletedId = legacy ? StreamId.MIN : RdbStreamReader.id(tail);
        long entriesAdded = legacy ? length : tail.length();
        byte[] empty = rest(tail, 1 + RdbStreamReader.counterCount(type));
        if (legacy && value.decode(empty, EncodingLimits.DEFAULT) instanceof StreamValue stream) {
            stream.groups().values().forEach(group -> group.entriesRead(-1)); // this format does not store it
            empty = DumpPayload.encode(value.dialect(), stream);
        }
        add("RESTORE", 0, empty);
        repeat(in.count(), () -> readStreamNode(in));
        repeat(1, () -> add("XSETID", lastId, "ENTRIESADDED", entriesAdded, "MAXDELETEDID", maxDeletedId));
    }

    private void readStreamNode(RdbInput in) {
        StreamValue node = new StreamValue();
        RdbStreamReader.node(in, node);
        for (StreamCursor entry = node.cursor(StreamId.MIN, StreamId.MAX, false); entry.next(); ) {
            List<Object> arguments = new ArrayList<>(List.of(entry.id()));
            while (entry.nextField()) {
                arguments.add(entry.pack().get(entry.field()));
                arguments.add(entry.pack().get(entry.value()));
            }
            add("XADD", arguments.toArray());
        }
    }

    private void planArray(RdbInput in) {
        int count = in.count();
        long lastInserted = in.length() == 0 ? ArrayValue.NONE : in.length();
        repeat(
                count,
                () -> addElement(
                        "ARMSET", Bytes.latin1(Long.toUnsignedString(in.length())), RdbArrayReader.element(in)));
        if (lastInserted != ArrayValue.NONE) {
            repeat(1, () -> add("ARSEEK", Long.toUnsignedString(lastInserted + 1)));
        }
    }

    /** Returns a payload of the type, a number of lengths that are 0, and the rest of the value. */
    private byte[] rest(RdbInput in, int zeros) {
        byte[] head = new byte[1 + zeros];
        head[0] = (byte) type;
        return DumpPayload.wrap(head, in, value.extent().endOffset() - in.offset());
    }

    private RdbInput open(long offset) {
        ByteSource source = value.openFile();
        sources.add(source);
        RdbInput in = new RdbInput(source, new RdbReader.MemoryClaim(memory));
        in.dialect(value.dialect());
        in.seek(offset);
        return in;
    }

    private void repeat(int count, Runnable reader) {
        int[] left = {count};
        if (count > 0) {
            steps.add(() -> {
                reader.run();
                return --left[0] > 0;
            });
        }
    }

    private void add(String name, Object... arguments) {
        begin(name);
        for (Object argument : arguments) {
            batch.add(argument instanceof byte[] bytes ? bytes : Bytes.latin1(argument.toString()));
        }
        endBatch();
    }

    private void addElement(String name, byte[]... arguments) {
        if (batch.isEmpty()) {
            begin(name);
        }
        for (byte[] argument : arguments) {
            batch.add(argument);
            batchBytes += argument.length;
        }
        if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_ARGUMENTS) {
            endBatch();
        }
    }

    private void begin(String name) {
        batch.add(Bytes.latin1(name));
        batch.add(key);
    }

    private void endBatch() {
        if (!batch.isEmpty()) {
            ready.add(batch.toArray(byte[][]::new));
            batch.clear();
            batchBytes = 0;
        }
    }

    @Override
    public void close() {
        sources.forEach(ByteSource::close);
    }
}
