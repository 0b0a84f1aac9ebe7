package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import org.jspecify.annotations.Nullable;

/** {@code XADD}, {@code XTRIM}, {@code XDEL} and {@code XSETID}. */
final class StreamWrites {
    private StreamWrites() {}

    static CallOutcome xadd(Call call) {
        Args args = call.args();
        StreamTrimOptions trim = StreamTrimOptions.parse(call, true);
        int fields = trim.idArg + 1;
        if (args.count() - fields < 2 || (args.count() - fields) % 2 == 1) {
            throw new CommandError("ERR wrong number of arguments for 'xadd' command");
        }
        StreamId requested = trim.id;
        if (requested != null && !trim.autoSeq && requested.isZero()) {
            throw new CommandError("ERR The ID specified in XADD must be greater than 0-0");
        }
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null && trim.noMakeStream) {
            return call.reply().nullBulk();
        }
        StreamIdempotency idempotency = trim.idempotency;
        if (idempotency != null && stream != null) {
            StreamId original = idempotency.findDuplicate(call, stream, trim.idArg);
            if (original != null) {
                return call.reply().bulk(original.text());
            }
        }
        StreamId id = nextId(call, stream == null ? StreamId.MIN : stream.lastId(), requested, trim.autoSeq);
        checkSize(args, fields);
        if (stream == null) {
            stream = StreamIdempotency.newStream(call);
            call.put(1, stream, false);
        }
        stream.append(
                id,
                args,
                fields,
                call.config().number(ConfigKey.STREAM_NODE_MAX_BYTES),
                call.config().number(ConfigKey.STREAM_NODE_MAX_ENTRIES));
        if (idempotency != null) {
            idempotency.record(call, stream, trim.idArg, id);
        }
        call.changed(1, KeyEvent.STREAM, "xadd");
        call.signalKeyReady(1);
        if (trim.hasStrategy() && trim.trim(stream) > 0) {
            call.notify(call.db(), args.copy(1), KeyEvent.STREAM, "xtrim");
        }
        byte[] text = id.text();
        if (!call.hasPropagationTarget()) {
            call.propagateNothing();
        } else if (requested == null || trim.autoSeq || trim.isApproximate()) {
            byte[][] argv = args.toArray();
            argv[trim.idArg] = requested == null || trim.autoSeq ? text : argv[trim.idArg];
            if (trim.isApproximate()) {
                trim.rewrite(argv, stream);
            }
            call.propagateAs(argv);
        }
        return call.reply().bulk(text);
    }

    private static StreamId nextId(Call call, StreamId last, @Nullable StreamId requested, boolean autoSeq) {
        if (last.equals(StreamId.MAX)) {
            throw new CommandError("ERR The stream has exhausted the last possible ID, unable to add more items");
        }
        if (requested == null) {
            long nowMs = call.nowMs();
            return Long.compareUnsigned(nowMs, last.ms()) > 0 ? new StreamId(nowMs, 0) : last.next();
        }
        boolean sameMs = autoSeq && requested.ms() == last.ms() && last.seq() != -1;
        StreamId id = sameMs ? last.next() : requested;
        if (!id.isAfter(last)) {
            throw new CommandError("ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }

    private static void checkSize(Args args, int from) {
        long bytes = 0;
        for (int argIndex = from; argIndex < args.count(); argIndex++) {
            bytes += args.length(argIndex);
        }
        if (bytes > StreamValue.MAX_NODE_BYTES) {
            throw new CommandError("ERR Elements are too large to be stored");
        }
    }

    static CallOutcome xtrim(Call call) {
        StreamTrimOptions trim = StreamTrimOptions.parse(call, false);
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null) {
            return call.reply().integer(0);
        }
        long removed = trim.trim(stream);
        if (removed > 0) {
            call.changed(1, KeyEvent.STREAM, "xtrim");
            call.dirty(removed - 1);
            if (trim.isApproximate()) {
                byte[][] argv = call.args().toArray();
                trim.rewrite(argv, stream);
                call.propagateAs(argv);
            }
        }
        return call.reply().integer(removed);
    }

    static CallOutcome xdel(Call call) {
        Args args = call.args();
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null) {
            return call.reply().integer(0);
        }
        StreamId[] ids = StreamIds.parseStrict(args, 2, args.count() - 2);
        int deleted = 0;
        for (StreamId id : ids) {
            deleted += stream.delete(id) ? 1 : 0;
        }
        if (deleted > 0) {
            call.changed(1, KeyEvent.STREAM, "xdel");
            call.dirty(deleted - 1);
        }
        return call.reply().integer(deleted);
    }

    static CallOutcome xsetid(Call call) {
        Args args = call.args();
        StreamId id = StreamIds.parseStrict(args, 2);
        long entriesAdded = -1;
        StreamId maxDeleted = StreamId.MIN;
        for (int argIndex = 3; argIndex < args.count(); argIndex += 2) {
            boolean more = argIndex + 1 < args.count();
            if (more && args.is(argIndex, "entriesadded")) {
                entriesAdded = NumericArgs.parseLong(args, argIndex + 1);
                if (entriesAdded < 0) {
                    throw new CommandError("ERR entries_added must be positive");
                }
            } else if (more && args.is(argIndex, "maxdeletedid")) {
                maxDeleted = StreamIds.parseStrict(args, argIndex + 1);
                if (id.isBefore(maxDeleted)) {
                    throw new CommandError(
                            "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
                }
            } else {
                throw CommandError.syntax();
            }
        }
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null) {
            throw new CommandError("ERR no such key");
        }
        checkLastId(stream, id, entriesAdded);
        stream.lastId(id);
        if (entriesAdded != -1) {
            stream.entriesAdded(entriesAdded);
        }
        if (!maxDeleted.isZero()) {
            stream.maxDeletedId(maxDeleted);
        }
        call.dirty(1);
        call.notify(call.db(), args.copy(1), KeyEvent.STREAM, "xsetid");
        return call.reply().ok();
    }

    private static void checkLastId(StreamValue stream, StreamId id, long entriesAdded) {
        if (id.isBefore(stream.maxDeletedId())) {
            throw new CommandError("ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
        }
        StreamId top = stream.length() == 0 ? null : stream.edgeId(false);
        if (top == null) {
            return;
        }
        if (id.isBefore(top)) {
            throw new CommandError("ERR The ID specified in XSETID is smaller than the target stream top item");
        }
        if (entriesAdded != -1 && stream.length() > entriesAdded) {
            throw new CommandError(
                    "ERR The entries_added specified in XSETID is smaller than the target stream length");
        }
    }
}
