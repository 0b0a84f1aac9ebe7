package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.profile.StreamFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamProducers;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import java.security.MessageDigest;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The {@code IDMP} and {@code IDMPAUTO} options of one {@code XADD}; {@code XCFGSET} and {@code XIDMPRECORD}. */
final class StreamIdempotency {
    private static final int CONTENT_ID_BYTES = 16;

    private final byte[] producer;
    /** Null for {@code IDMPAUTO} until it is derived from the entry. */
    private byte @Nullable [] idempotentId;

    /** Parses the option at {@code argIndex}. */
    StreamIdempotency(Args args, int argIndex, boolean automatic) {
        producer = args.copy(argIndex + 1);
        if (producer.length == 0) {
            throw new CommandError(
                    "ERR syntax error, " + (automatic ? "IDMPAUTO" : "IDMP") + " requires a non-empty producer ID");
        }
        idempotentId = automatic ? null : args.copy(argIndex + 2);
        if (idempotentId != null && idempotentId.length == 0) {
            throw new CommandError("ERR syntax error, IDMP requires a non-empty idempotent ID");
        }
    }

    /** Creates a stream with the configured deduplication limits. */
    static StreamValue newStream(Call call) {
        StreamValue stream = new StreamValue();
        if (call.has(StreamFeature.IDEMPOTENT_PRODUCERS)) {
            stream.producersForWrite()
                    .configure(
                            call.config().number(ConfigKey.STREAM_IDMP_DURATION),
                            call.config().number(ConfigKey.STREAM_IDMP_MAXSIZE));
        }
        return stream;
    }

    /**
     * Returns the ID of the original entry if the request is a duplicate, otherwise null. A replica follows its master's
     * decision regardless of its own clock: the master replaces {@code *} only if it added the entry.
     */
    @Nullable
    StreamId findDuplicate(Call call, StreamValue stream, int idArg) {
        StreamId original = stream.producers().find(producer, idempotentId(call.args(), idArg), call.nowMs());
        if (call.mustObey()) {
            original = call.args().is(idArg, "*") ? stream.lastId() : null;
        }
        if (original != null) {
            stream.producersForWrite().countDuplicate();
            call.dirty(1);
        }
        return original;
    }

    void record(Call call, StreamValue stream, int idArg, StreamId id) {
        StreamProducers producers = stream.producersForWrite();
        producers.sweep(call.nowMs());
        producers.record(producer, idempotentId(call.args(), idArg), id);
    }

    private byte[] idempotentId(Args args, int idArg) {
        if (idempotentId == null) {
            idempotentId = contentId(args, idArg + 1);
        }
        return idempotentId;
    }

    /** Hashes the field-value pairs. Their order does not affect the result. */
    private static byte[] contentId(Args args, int from) {
        MessageDigest sha1 = Digests.of("SHA-1");
        long low = 0;
        long high = 0;
        byte[] length = new byte[Integer.BYTES];
        for (int field = from; field < args.count(); field += 2) {
            Bytes.putIntLe(length, 0, args.length(field));
            sha1.update(length);
            sha1.update(args.buffer(), args.offset(field), args.length(field));
            sha1.update(args.buffer(), args.offset(field + 1), args.length(field + 1));
            byte[] hash = sha1.digest();
            low += Bytes.longLe(hash, 0);
            high += Bytes.longLe(hash, Long.BYTES);
        }
        byte[] id = new byte[CONTENT_ID_BYTES];
        Bytes.putLongLe(id, 0, low);
        Bytes.putLongLe(id, Long.BYTES, high);
        return id;
    }

    static CallOutcome xcfgset(Call call) {
        Args args = call.args();
        StreamProducers producers = requireStream(call).producersForWrite();
        long durationSeconds = 0;
        long maxSize = 0;
        for (int argIndex = 2; argIndex < args.count(); argIndex += 2) {
            boolean more = argIndex + 1 < args.count();
            if (more && args.is(argIndex, "idmp-duration")) {
                durationSeconds =
                        limit(args, argIndex, durationSeconds, StreamProducers.MAX_DURATION_SECONDS, "seconds");
            } else if (more && args.is(argIndex, "idmp-maxsize")) {
                maxSize = limit(args, argIndex, maxSize, StreamProducers.MAX_MAX_SIZE, "entries");
            } else {
                throw CommandError.syntax();
            }
        }
        if (args.count() == 2) {
            throw new CommandError("ERR At least one parameter must be specified");
        }
        if (producers.configure(
                durationSeconds == 0 ? producers.durationSeconds() : durationSeconds,
                maxSize == 0 ? producers.maxSize() : maxSize)) {
            call.signalModified(call.db(), args.copy(1));
            call.dirty(1);
        }
        return call.reply().ok();
    }

    private static long limit(Args args, int argIndex, long previous, long max, String unit) {
        String name = args.text(argIndex).toUpperCase(Locale.ROOT);
        if (previous != 0) {
            throw new CommandError("ERR " + name + " specified multiple times");
        }
        long value = NumericArgs.parseLong(args, argIndex + 1);
        if (value < 1 || value > max) {
            throw new CommandError("ERR " + name + " must be between 1 and " + max + " " + unit);
        }
        return value;
    }

    static CallOutcome xidmprecord(Call call) {
        Args args = call.args();
        StreamId id = StreamIds.parseStrict(args, 4);
        if (args.length(2) == 0 || args.length(3) == 0) {
            throw new CommandError(
                    "ERR " + (args.length(2) == 0 ? "producer" : "idempotent") + " ID must be non-empty");
        }
        StreamValue stream = requireStream(call);
        if (!stream.contains(id)) {
            throw new CommandError("ERR No such message in stream");
        }
        StreamProducers producers = stream.producersForWrite();
        StreamId recorded = producers.find(args.copy(2), args.copy(3), call.nowMs());
        if (recorded != null && !recorded.equals(id) && !call.mustObey()) {
            throw new CommandError("ERR IID already exists for this producer with a different stream ID");
        }
        if (!id.equals(recorded)) {
            producers.sweep(call.nowMs());
            producers.record(args.copy(2), args.copy(3), id);
            call.signalModified(call.db(), args.copy(1));
            call.dirty(1);
        }
        return call.reply().ok();
    }

    private static StreamValue requireStream(Call call) {
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null) {
            throw new CommandError("ERR no such key");
        }
        return stream;
    }
}
