package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.StreamFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import org.jspecify.annotations.Nullable;

/** {@code XGROUP}. */
final class StreamGroups {
    private static final int KEY = 2;
    private static final int GROUP = 3;
    private static final int ARGUMENT = 4;

    private StreamGroups() {}

    static CallOutcome create(Call call) {
        Args args = call.args();
        Options options = Options.parse(args, true);
        StreamValue stream = call.write(KEY, StreamValue.class);
        if (stream == null && !options.makeStream) {
            throw missingKey();
        }
        if (args.count() > 8) {
            throw CommandError.wrongSubcommand(args);
        }
        StreamId id = args.is(ARGUMENT, "$")
                ? (stream == null ? StreamId.MIN : stream.lastId())
                : StreamIds.parseStrict(args, ARGUMENT);
        if (stream == null) {
            stream = StreamIdempotency.newStream(call);
            call.put(KEY, stream, false);
            call.signalModified(call.db(), args.copy(KEY));
        }
        if (stream.group(args.copy(GROUP)) != null) {
            throw new CommandError("BUSYGROUP Consumer Group name already exists");
        }
        stream.addGroup(args.copy(GROUP), id, entriesRead(call, stream, options));
        changed(call, "xgroup-create");
        return call.reply().ok();
    }

    static CallOutcome setId(Call call) {
        Args args = call.args();
        Options options = Options.parse(args, false);
        StreamValue stream = requireStream(call);
        StreamGroup group = requireGroup(args, stream);
        if (args.count() != 5 && args.count() != 7) {
            throw CommandError.wrongSubcommand(args);
        }
        group.lastId(args.is(ARGUMENT, "$") ? stream.lastId() : StreamIds.parseLenient(args, ARGUMENT, 0));
        group.entriesRead(entriesRead(call, stream, options));
        changed(call, "xgroup-setid");
        return call.reply().ok();
    }

    private static long entriesRead(Call call, StreamValue stream, Options options) {
        return call.has(StreamFeature.ENTRIES_READ_CLAMPED)
                ? Math.min(options.entriesRead, stream.entriesAdded())
                : options.entriesRead;
    }

    static CallOutcome destroy(Call call) {
        if (!requireStream(call).removeGroup(call.args().copy(GROUP))) {
            return call.reply().integer(0);
        }
        changed(call, "xgroup-destroy");
        call.signalKeyReady(KEY);
        return call.reply().integer(1);
    }

    static CallOutcome createConsumer(Call call) {
        Args args = call.args();
        StreamGroup group = requireGroup(args, requireStream(call));
        byte[] name = args.copy(ARGUMENT);
        if (group.consumer(name) != null) {
            return call.reply().integer(0);
        }
        StreamConsumers.create(call, args.copy(KEY), group, name);
        return call.reply().integer(1);
    }

    static CallOutcome deleteConsumer(Call call) {
        Args args = call.args();
        StreamGroup group = requireGroup(args, requireStream(call));
        StreamConsumer consumer = group.consumer(args.copy(ARGUMENT));
        if (consumer == null) {
            return call.reply().integer(0);
        }
        int pending = consumer.pending().size();
        group.remove(consumer);
        changed(call, "xgroup-delconsumer");
        return call.reply().integer(pending);
    }

    private static void changed(Call call, String event) {
        call.dirty(1);
        call.notify(call.db(), call.args().copy(KEY), KeyEvent.STREAM, event);
    }

    private static StreamValue requireStream(Call call) {
        StreamValue stream = call.write(KEY, StreamValue.class);
        if (stream == null) {
            throw missingKey();
        }
        return stream;
    }

    private static StreamGroup requireGroup(Args args, StreamValue stream) {
        StreamGroup group = stream.group(args.copy(GROUP));
        if (group == null) {
            throw noGroup(args, GROUP, KEY);
        }
        return group;
    }

    /** Returns the error for a missing group of an existing key. */
    static CommandError noGroup(Args args, int group, int key) {
        return new CommandError(
                "NOGROUP No such consumer group '" + args.text(group) + "' for key name '" + args.text(key) + "'");
    }

    /** Returns a group. Throws {@code NOGROUP} if the stream or the group is missing. */
    static StreamGroup requireGroup(Args args, @Nullable StreamValue stream, int key, int argIndex) {
        StreamGroup group = stream == null ? null : stream.group(args.copy(argIndex));
        if (group == null) {
            throw new CommandError(
                    "NOGROUP No such key '" + args.text(key) + "' or consumer group '" + args.text(argIndex) + "'");
        }
        return group;
    }

    private static CommandError missingKey() {
        return new CommandError(
                "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want "
                        + "to use the MKSTREAM option to create an empty stream automatically.");
    }

    /** {@code [MKSTREAM] [ENTRIESREAD entries-read]}. */
    private static final class Options {
        private boolean makeStream;
        private long entriesRead = StreamGroup.UNKNOWN;

        static Options parse(Args args, boolean creating) {
            Options options = new Options();
            for (int argIndex = ARGUMENT + 1; argIndex < args.count(); argIndex++) {
                if (creating && args.is(argIndex, "mkstream")) {
                    options.makeStream = true;
                } else if (args.is(argIndex, "entriesread") && argIndex + 1 < args.count()) {
                    options.entriesRead = NumericArgs.parseLong(args, ++argIndex);
                    if (options.entriesRead < 0 && options.entriesRead != StreamGroup.UNKNOWN) {
                        throw new CommandError("ERR value for ENTRIESREAD must be positive or -1");
                    }
                } else {
                    throw CommandError.wrongSubcommand(args);
                }
            }
            return options;
        }
    }
}
