package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;

/** {@code XNACK}, which takes pending entries from their consumers so that others can claim them at once. */
final class StreamRelease {
    private static final int MODE = 3;

    private boolean force;
    private long retryCount = -1;
    private int firstId;
    private int idCount;

    private StreamRelease(Args args) {
        if (!args.is(MODE, "silent") && !args.is(MODE, "fail") && !args.is(MODE, "fatal")) {
            throw new CommandError("ERR mode must be SILENT, FAIL, or FATAL");
        }
        for (int argIndex = MODE + 1; argIndex < args.count(); argIndex++) {
            boolean more = argIndex + 1 < args.count();
            if (more && args.is(argIndex, "ids")) {
                long count = NumericArgs.parseLong(
                        args, ++argIndex, 1, Long.MAX_VALUE, "ERR numids must be a positive integer");
                firstId = argIndex + 1;
                if (count > args.count() - firstId) {
                    throw new CommandError("ERR number of IDs doesn't match numids");
                }
                idCount = (int) count;
                argIndex += idCount;
            } else if (more && args.is(argIndex, "retrycount")) {
                retryCount = NumericArgs.parseLong(args, ++argIndex);
                if (retryCount < 0) {
                    throw new CommandError("ERR Invalid RETRYCOUNT value, must be >= 0");
                }
            } else if (args.is(argIndex, "force")) {
                force = true;
            } else {
                throw new CommandError("ERR Unrecognized XNACK option '" + args.text(argIndex) + "'");
            }
        }
        if (idCount == 0) {
            throw new CommandError("ERR syntax error, expected IDS keyword");
        }
    }

    static CallOutcome xnack(Call call) {
        Args args = call.args();
        StreamValue stream = call.write(1, StreamValue.class);
        StreamGroup group = StreamGroups.requireGroup(args, stream, 1, 2);
        assert stream != null;
        StreamRelease options = new StreamRelease(args);
        int released = 0;
        for (StreamId id : StreamIds.parseStrict(args, options.firstId, options.idCount)) {
            StreamDelivery pending = group.pending().get(id);
            if (pending != null) {
                group.redeliver(id, pending, null, 0, options.deliveryCount(args, pending.count()));
                released++;
            } else if (options.force && stream.contains(id)) {
                group.deliver(id, null, 0, options.deliveryCount(args, 0));
                released++;
            }
        }
        if (released > 0) {
            call.dirty(released);
            call.signalKeyReady(1);
        }
        return call.reply().integer(released);
    }

    private long deliveryCount(Args args, long current) {
        if (retryCount >= 0) {
            return retryCount;
        } else if (args.is(MODE, "fatal")) {
            return Long.MAX_VALUE;
        }
        return args.is(MODE, "silent") ? Math.max(0, current - 1) : current;
    }
}
