package io.clusterjar.engine.recording;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Appends one node's records to a {@link ChunkPool}, without allocating. Confined to the node's thread.
 *
 * <pre>
 * header     0 size:2 flags:1 arguments:1 command:2 client:2    8 time:8
 *           16 connection:4 term:4    24 mark:8    32 end of the reply in the connection's output:8
 * VERBATIM  40 for each argument: offset:1 length:1, then one copy of the receive buffer that spans them all
 * otherwise 40 all arguments:4 key index:2 slot:2    48 key hash:8
 *           56 for each argument, and then for the error: length:4 stored:1 bytes
 * MOVE       0 size:2 flags:1 kind:1 first slot:2 last slot:2    8 time:8
 *           16 source term:4 term:4    24 mark:8    32 source mark:8    40 order:8    48 key hash:8
 * CONTEXT    0 size:2 flags:1 unused:1 database:4    8 input delay in ms:4 ms since the client closed:4
 *           16 ms since the same command, whose reply is missing:4
 * KEYS       0 size:2 flags:1 unused:1, then for each key: hash and form:8, and in one form TTL before:4 TTL after:4
 * </pre>
 *
 * <p>A {@code CONTEXT} precedes a write, and {@code KEYS} follow it. Most writes need neither.
 */
final class RecordLog {
    /** The request changed data. Its term and mark are set, unless it is nested. */
    static final int WRITE = 1;

    static final int IN_TRANSACTION = 1 << 1;
    static final int IN_SCRIPT = 1 << 2;
    /** A transaction or script whose nested writes precede it. */
    static final int UNIT = 1 << 3;
    /** The client turned replies off. */
    static final int MUTED = 1 << 4;

    static final int ERROR = 1 << 5;
    static final int VERBATIM = 1 << 6;
    static final int MOVE = 1 << 7;

    static final int CONTEXT = MOVE | WRITE;
    static final int KEYS = MOVE | UNIT;

    /** The only key of the write did not exist. This flag and the next are stored above the argument count. */
    static final int CREATED = 1 << 14;

    static final int KEYS_FOLLOW = 1 << 15;
    static final int COUNT_MASK = 0x1F;

    /** The forms of a key, in the lowest bits of its hash. The first two have no TTL afterwards. */
    static final int KEY_CREATED = 0;

    static final int KEY_PERSISTENT = 1;
    static final int KEY_WITH_TTLS = 2;
    static final int FORM_MASK = 3;

    static final int KEYS_HEADER_BYTES = 4;
    static final int HEADER_BYTES = 40;
    static final int LONG_HEADER_BYTES = 56;
    static final int MAX_ARGS = 16;
    static final int MAX_ARG_BYTES = 64;
    static final int MAX_ERROR_BYTES = 120;
    /** The length of a redacted argument. */
    static final int SECRET = -1;
    /** The slot of a record whose key is stored completely, or that has none. */
    static final int NOT_COMPUTED = 0xFFFF;

    static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle CHAR = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int MAX_SPAN_BYTES = 255;
    private static final int PART_BYTES = 5;
    private static final int CONTEXT_BYTES = 20;
    private static final int MAX_KEY_BYTES = 16;

    private final ChunkPool pool;
    private final String node;
    private ChunkPool.@Nullable Chunk chunk;
    private byte[] bytes = {};
    /** The start of the last record. */
    private int start;

    private int end;
    private int requests;

    RecordLog(ChunkPool pool, String node) {
        this.pool = pool;
        this.node = node;
    }

    private void reserve(int sizeBytes) {
        if (end + sizeBytes > bytes.length) {
            nextChunk();
        }
    }

    private void nextChunk() {
        publish();
        chunk = pool.exchange(chunk, node);
        bytes = chunk.bytes;
        end = 0;
        requests = 0;
    }

    /** Makes the records so far readable through the pool. */
    void publish() {
        if (chunk != null) {
            chunk.usedBytes = end;
            chunk.requests = requests;
        }
    }

    void clear() {
        chunk = null;
        bytes = new byte[0];
        end = 0;
    }

    /**
     * Appends a short request with one copy. Returns false, without a record, if it is too long for that.
     *
     * @param identity the result of {@link #identity}
     */
    boolean tryAppend(long identity, Args args) {
        int count = args.count();
        int first = args.offset(0);
        int spanBytes = args.offset(count - 1) + args.length(count - 1) - first;
        if (count > MAX_ARGS || spanBytes > MAX_SPAN_BYTES || spanBytes < 0) {
            return false;
        }
        reserve(HEADER_BYTES + 2 * count + spanBytes);
        byte[] to = bytes;
        int at = end + HEADER_BYTES;
        int outside = 0;
        for (int i = 0; i < count; i++, at += 2) {
            int offset = args.offset(i) - first;
            outside |= offset | spanBytes - offset - args.length(i);
            CHAR.set(to, at, (char) (offset | args.length(i) << 8));
        }
        if (outside < 0) {
            return false;
        }
        System.arraycopy(args.buffer(), first, to, at, spanBytes);
        commit(identity | VERBATIM << 16 | (long) count << 24, at + spanBytes);
        return true;
    }

    /**
     * Appends a request with truncated arguments.
     *
     * @param keyIndex the index of the first key, or 0
     * @param secrets the arguments to omit, or null
     * @param error the error reply, or an empty array
     */
    void append(long identity, Args args, int keyIndex, @Nullable BitSet secrets, byte[] error) {
        int count = Math.min(args.count(), MAX_ARGS);
        int errorBytes = Math.min(error.length, MAX_ERROR_BYTES);
        reserve(LONG_HEADER_BYTES + count * (PART_BYTES + MAX_ARG_BYTES) + PART_BYTES + errorBytes);
        int slot = NOT_COMPUTED;
        if (keyIndex > 0 && (keyIndex >= count || args.length(keyIndex) > MAX_ARG_BYTES)) {
            slot = Slots.slotOf(args.buffer(), args.offset(keyIndex), args.length(keyIndex));
            LONG.set(bytes, end + 48, hash(args.buffer(), args.offset(keyIndex), args.length(keyIndex)));
        }
        INT.set(bytes, end + 40, args.count());
        INT.set(bytes, end + 44, (keyIndex < count ? keyIndex : 0) | slot << 16);
        int at = end + LONG_HEADER_BYTES;
        for (int i = 0; i < count; i++) {
            at = secrets != null && secrets.get(i)
                    ? putPart(at, SECRET, error, 0, 0)
                    : putPart(
                            at, args.length(i), args.buffer(), args.offset(i), Math.min(args.length(i), MAX_ARG_BYTES));
        }
        at = putPart(at, error.length, error, 0, errorBytes);
        commit(identity | (long) count << 24, at);
    }

    private int putPart(int at, int length, byte[] from, int offset, int storedBytes) {
        INT.set(bytes, at, length);
        bytes[at + 4] = (byte) storedBytes;
        System.arraycopy(from, offset, bytes, at + PART_BYTES, storedBytes);
        return at + PART_BYTES + storedBytes;
    }

    private void commit(long first, int recordEnd) {
        start = end;
        LONG.set(bytes, start, first | recordEnd - start);
        end = recordEnd;
        requests++;
    }

    /** Appends a copy of the last request of another log, without the keys that follow it. */
    void appendLastOf(RecordLog other) {
        int sizeBytes = (char) CHAR.get(other.bytes, other.start);
        reserve(sizeBytes);
        System.arraycopy(other.bytes, other.start, bytes, end, sizeBytes);
        start = end;
        end += sizeBytes;
        requests++;
    }

    /** Returns the number of write commands that a request completes, given the nested ones that precede it. */
    static int writeCount(int flags, int nestedWrites) {
        return (flags & WRITE) + ((flags & UNIT) != 0 ? nestedWrites : 0);
    }

    /** Packs the first word of a request's header. */
    static long identity(int flags, int command, int client) {
        return (long) flags << 16 | (long) command << 32 | (long) client << 48;
    }

    /** Completes the header of the last record. */
    void stamp(long atNs, int connection, int term, long mark, long replyEndBytes) {
        byte[] to = bytes;
        int at = start;
        LONG.set(to, at + 8, atNs);
        LONG.set(to, at + 16, (connection & 0xFFFFFFFFL) | (long) term << 32);
        LONG.set(to, at + 24, mark);
        LONG.set(to, at + 32, replyEndBytes);
    }

    /** Appends the circumstances of the next request. {@code sinceCloseMs} is -1 while its client is connected. */
    void appendContext(int database, int inputDelayMs, int sinceCloseMs, int unansweredMs) {
        reserve(CONTEXT_BYTES);
        INT.set(bytes, end, CONTEXT_BYTES | CONTEXT << 16);
        INT.set(bytes, end + 4, database);
        INT.set(bytes, end + 8, inputDelayMs);
        INT.set(bytes, end + 12, sinceCloseMs);
        INT.set(bytes, end + 16, unansweredMs);
        end += CONTEXT_BYTES;
    }

    /** Returns the flags that describe the keys of a write. */
    static int flagsOf(WrittenKeys keys) {
        int form = keys.count() == 0 ? KEY_PERSISTENT : formOf(keys, 0);
        return keys.count() > 1 || form == KEY_WITH_TTLS ? KEYS_FOLLOW : form == KEY_CREATED ? CREATED : 0;
    }

    private static int formOf(WrittenKeys keys, int key) {
        if (keys.ttlAfterMs(key) != KeyChange.PERSISTENT) {
            return KEY_WITH_TTLS;
        }
        float beforeMs = keys.ttlBeforeMs(key);
        return beforeMs == KeyChange.ABSENT
                ? KEY_CREATED
                : beforeMs == KeyChange.PERSISTENT ? KEY_PERSISTENT : KEY_WITH_TTLS;
    }

    /** Appends the keys of the last request, in one record per chunk. */
    void appendKeys(WrittenKeys keys, Args args) {
        for (int key = 0; key < keys.count(); ) {
            reserve(KEYS_HEADER_BYTES + MAX_KEY_BYTES);
            int at = end + KEYS_HEADER_BYTES;
            for (; key < keys.count() && at + MAX_KEY_BYTES <= bytes.length; key++) {
                int form = formOf(keys, key);
                LONG.set(bytes, at, keys.hash(key, args) | form);
                at += Long.BYTES;
                if (form == KEY_WITH_TTLS) {
                    INT.set(bytes, at, Float.floatToRawIntBits(keys.ttlBeforeMs(key)));
                    INT.set(bytes, at + 4, Float.floatToRawIntBits(keys.ttlAfterMs(key)));
                    at += 2 * Float.BYTES;
                }
            }
            INT.set(bytes, end, at - end | KEYS << 16);
            end = at;
        }
    }

    void append(Move move) {
        reserve(LONG_HEADER_BYTES);
        commit(
                identity(MOVE, move.firstSlot(), move.lastSlot()) | (long) RecordReader.code(move.kind()) << 24,
                end + LONG_HEADER_BYTES);
        requests--;
        stamp(
                move.atNs(),
                move.from().term(),
                move.position().term(),
                move.position().mark(),
                move.from().mark());
        LONG.set(bytes, start + 40, move.order());
        LONG.set(bytes, start + 48, move.keyHash());
        if (chunk != null) {
            chunk.lastMoveNs = move.atNs();
        }
    }

    /** Returns the 64-bit FNV-1a hash of a key, shifted to leave room for a form. */
    static long hash(byte[] buffer, int offset, int length) {
        long hash = 0xcbf29ce484222325L;
        for (int i = offset; i < offset + length; i++) {
            hash = (hash ^ (buffer[i] & 0xFF)) * 0x100000001b3L;
        }
        return hash << 2;
    }
}
