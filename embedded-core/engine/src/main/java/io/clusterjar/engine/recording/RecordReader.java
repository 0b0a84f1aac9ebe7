package io.clusterjar.engine.recording;

import static io.clusterjar.engine.recording.RecordLog.CHAR;
import static io.clusterjar.engine.recording.RecordLog.INT;
import static io.clusterjar.engine.recording.RecordLog.LONG;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.intercept.JournalRecord.Source;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.recording.RecordedRequest.Arg;
import io.clusterjar.engine.recording.RecordedRequest.Delivery;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes the records that {@link RecordLog} describes. Used at a safepoint. */
public final class RecordReader {
    private static final List<Move.Kind> KINDS = List.of(Move.Kind.values());

    private final RequestRecording recording;
    private final Predicate<RecordedRequest> selected;
    private final KeyFinder keyFinder = new KeyFinder();
    private final List<RecordedRequest> requests = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();
    /** The nested writes of unfinished transactions and scripts, by node and connection. */
    private final Map<String, List<RecordedRequest>> nested = new HashMap<>();
    /** By node, the context of its next write. */
    private final Map<String, Context> contexts = new HashMap<>();
    /** By node, the list that receives the keys that follow its last write. */
    private final Map<String, List<KeyChange>> openKeys = new HashMap<>();

    private record Context(int database, long inputDelayNs, long sinceCloseNs, long unansweredNs) {
        static final Context DEFAULT = new Context(0, 0, -1, 0);
    }

    RecordReader(RequestRecording recording, List<ChunkPool.Chunk> chunks, Predicate<RecordedRequest> selected) {
        this.selected = selected;
        this.recording = recording;
        for (ChunkPool.Chunk chunk : chunks) {
            for (int at = 0; at < chunk.usedBytes; at += (char) CHAR.get(chunk.bytes, at)) {
                read(chunk.node, chunk.bytes, at);
            }
        }
        requests.sort(Comparator.comparingLong(RecordedRequest::atNs));
        moves.sort(Comparator.comparingLong(Move::order));
    }

    /** Returns the requests, oldest first. */
    public List<RecordedRequest> requests() {
        return requests;
    }

    /** Returns the migration steps, oldest first. */
    public List<Move> moves() {
        return moves;
    }

    static int code(Move.Kind kind) {
        return KINDS.indexOf(kind);
    }

    private void read(String node, byte[] bytes, int at) {
        int flags = bytes[at + 2] & 0xFF;
        if (flags == RecordLog.CONTEXT) {
            contexts.put(
                    node,
                    new Context(
                            (int) INT.get(bytes, at + 4),
                            nanos(bytes, at + 8),
                            nanos(bytes, at + 12),
                            nanos(bytes, at + 16)));
            return;
        }
        if (flags == RecordLog.KEYS) {
            readKeys(bytes, at, openKeys.getOrDefault(node, new ArrayList<>())); // the write may have been evicted
            return;
        }
        Position position = new Position((int) INT.get(bytes, at + 20), (long) LONG.get(bytes, at + 24));
        if ((flags & RecordLog.MOVE) != 0) {
            moves.add(readMove(node, bytes, at, position));
            return;
        }
        RecordedRequest request = readRequest(node, bytes, at, (flags & RecordLog.WRITE) != 0 ? position : null);
        if (request.source() != Source.CLIENT) {
            nested.computeIfAbsent(request.connection() + node, _ -> new ArrayList<>())
                    .add(request);
            return;
        }
        if ((flags & RecordLog.UNIT) != 0) {
            List<RecordedRequest> writes = nested.remove(request.connection() + node);
            if (writes != null) {
                writes.stream().filter(selected).forEach(write -> requests.add(write.completedBy(request, position)));
            }
        }
        if (selected.test(request)) {
            requests.add(request);
        }
    }

    private static long nanos(byte[] bytes, int at) {
        return TimeUnit.MILLISECONDS.toNanos((int) INT.get(bytes, at));
    }

    private static void readKeys(byte[] bytes, int start, List<KeyChange> keys) {
        int end = start + (char) CHAR.get(bytes, start);
        for (int at = start + RecordLog.KEYS_HEADER_BYTES; at < end; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at);
            long form = word & RecordLog.FORM_MASK;
            if (form == RecordLog.KEY_WITH_TTLS) {
                at += Long.BYTES;
                float beforeMs = Float.intBitsToFloat((int) INT.get(bytes, at));
                keys.add(new KeyChange(word - form, beforeMs, Float.intBitsToFloat((int) INT.get(bytes, at + 4))));
            } else {
                keys.add(persistentKey(word - form, form == RecordLog.KEY_CREATED));
            }
        }
    }

    private static KeyChange persistentKey(long hash, boolean created) {
        return new KeyChange(hash, created ? KeyChange.ABSENT : KeyChange.PERSISTENT, KeyChange.PERSISTENT);
    }

    /** Returns the keys of a request, or the list to which the next records add them. */
    private List<KeyChange> keysOf(String node, int flags, RecordedRequest.@Nullable Key first) {
        if ((flags & RecordLog.KEYS_FOLLOW) != 0) {
            List<KeyChange> keys = new ArrayList<>();
            openKeys.put(node, keys);
            return keys;
        }
        return first == null || (flags & (RecordLog.WRITE | RecordLog.IN_TRANSACTION | RecordLog.IN_SCRIPT)) == 0
                ? List.of()
                : List.of(persistentKey(first.hash(), (flags & RecordLog.CREATED) != 0));
    }

    private static Move readMove(String node, byte[] bytes, int at, Position position) {
        return new Move(
                KINDS.get(bytes[at + 3]),
                (long) LONG.get(bytes, at + 40),
                (long) LONG.get(bytes, at + 8),
                node,
                (char) CHAR.get(bytes, at + 4),
                (char) CHAR.get(bytes, at + 6),
                (long) LONG.get(bytes, at + 48),
                position,
                new Position((int) INT.get(bytes, at + 16), (long) LONG.get(bytes, at + 32)));
    }

    private RecordedRequest readRequest(String node, byte[] bytes, int at, @Nullable Position position) {
        int flags = (char) CHAR.get(bytes, at + 2);
        CommandSpec spec = recording.command((char) CHAR.get(bytes, at + 4));
        boolean verbatim = (flags & RecordLog.VERBATIM) != 0;
        List<Arg> args = verbatim ? readVerbatim(bytes, at) : readParts(bytes, at);
        byte[] error = verbatim ? Bytes.EMPTY : args.remove(args.size() - 1).start();
        int connection = (int) INT.get(bytes, at + 16);
        long atNs = (long) LONG.get(bytes, at + 8);
        RecordedRequest.Key key = verbatim ? findKey(spec, args) : readKey(bytes, at, args);
        Context context = Objects.requireNonNullElse(contexts.remove(node), Context.DEFAULT);
        Delivery delivery = deliveryOf(node, connection, flags, context, (long) LONG.get(bytes, at + 32));
        return new RecordedRequest(
                atNs,
                context.inputDelayNs,
                context.unansweredNs,
                switch (delivery) {
                    case ABANDONED -> atNs - context.sinceCloseNs;
                    case UNDELIVERED -> recording.closedNs(node, connection);
                    case DELIVERED, MUTED -> RecordedRequest.OPEN;
                },
                node,
                connection,
                recording.client((char) CHAR.get(bytes, at + 6)),
                (flags & RecordLog.IN_SCRIPT) != 0
                        ? Source.SCRIPT
                        : (flags & RecordLog.IN_TRANSACTION) != 0 ? Source.TRANSACTION : Source.CLIENT,
                spec == null ? "" : spec.name(),
                args,
                verbatim ? args.size() : (int) INT.get(bytes, at + 40),
                key,
                context.database,
                keysOf(node, flags, key),
                position,
                delivery,
                error);
    }

    private Delivery deliveryOf(String node, int connection, int flags, Context context, long replyEndBytes) {
        if ((flags & RecordLog.MUTED) != 0) {
            return Delivery.MUTED;
        }
        if (context.sinceCloseNs >= 0) {
            return Delivery.ABANDONED;
        }
        return recording.deliveredBytes(node, connection) >= replyEndBytes ? Delivery.DELIVERED : Delivery.UNDELIVERED;
    }

    private static List<Arg> readVerbatim(byte[] bytes, int at) {
        int count = bytes[at + 3] & RecordLog.COUNT_MASK;
        int table = at + RecordLog.HEADER_BYTES;
        List<Arg> args = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int from = table + 2 * count + (bytes[table + 2 * i] & 0xFF);
            int length = bytes[table + 2 * i + 1] & 0xFF;
            args.add(new Arg(Arrays.copyOfRange(bytes, from, from + length), length));
        }
        return args;
    }

    /** Returns the arguments, followed by the error. */
    private static List<Arg> readParts(byte[] bytes, int at) {
        List<Arg> parts = new ArrayList<>();
        int next = at + RecordLog.LONG_HEADER_BYTES;
        for (int i = 0; i <= (bytes[at + 3] & RecordLog.COUNT_MASK); i++) {
            int length = (int) INT.get(bytes, next);
            int from = next + 5;
            next = from + (bytes[next + 4] & 0xFF);
            parts.add(new Arg(Arrays.copyOfRange(bytes, from, next), length));
        }
        return parts;
    }

    private RecordedRequest.@Nullable Key findKey(@Nullable CommandSpec spec, List<Arg> args) {
        if (spec == null || !spec.hasKeys()) {
            return null;
        }
        int index = spec.singleKeyIndex();
        if (index <= 0) {
            Args all = Args.of(args.stream().map(Arg::start).toArray(byte[][]::new));
            index = keyFinder.findEffective(spec, all) == 0 ? 0 : keyFinder.argIndex(0);
        }
        return keyAt(index, args);
    }

    private static RecordedRequest.@Nullable Key readKey(byte[] bytes, int at, List<Arg> args) {
        int index = (char) CHAR.get(bytes, at + 44);
        int slot = (char) CHAR.get(bytes, at + 46);
        return slot == RecordLog.NOT_COMPUTED
                ? keyAt(index, args)
                : new RecordedRequest.Key(index, slot, (long) LONG.get(bytes, at + 48));
    }

    private static RecordedRequest.@Nullable Key keyAt(int index, List<Arg> args) {
        if (index <= 0 || index >= args.size()) {
            return null;
        }
        byte[] key = args.get(index).start();
        return new RecordedRequest.Key(index, Slots.slotOf(key), RecordLog.hash(key, 0, key.length));
    }
}
