package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.UndeliveredBytes;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.recording.NodeRecorder;
import io.clusterjar.engine.recording.ReplyProgress;
import io.clusterjar.engine.recording.WrittenKeys;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the requests of clients to a {@link NodeRecorder}, with credentials redacted. Requests of nodes, sentinels and
 * the deployment itself are left out. Exists only while requests are recorded, and is confined to the node's thread.
 */
public final class RequestRecorder {
    /** The endpoint of the writes of in-process calls, which have no connection. */
    private static final String IN_PROCESS = "execute()";

    /** The age at which the cached time is read again within an iteration. */
    private static final long TIME_RESOLUTION_NS = 1_000_000;

    private static final int MAX_ERROR_BYTES = 256;

    private final NodeRecorder node;
    private final ExecutionState execution;
    private final NodeRole role;
    private final boolean clusterEnabled;
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final WrittenKeys keys;
    /** The client whose unrecorded write {@link #keys} describes, or null. */
    private @Nullable Connection keysOwner;

    private long nowNs;
    private long readAtNs;
    private boolean timeStale = true;

    RequestRecorder(NodeRecorder node, ExecutionState execution, NodeRole role, NodeEnvironment env, Dataset dataset) {
        this.node = node;
        this.execution = execution;
        this.role = role;
        this.env = env;
        this.dataset = dataset;
        clusterEnabled = env.clusterEnabled();
        keys = new WrittenKeys(dataset.database(0));
    }

    public void endIteration() {
        timeStale = true;
        node.endIteration();
    }

    private long nowNs() {
        if (timeStale || execution.lastCallNs - readAtNs > TIME_RESOLUTION_NS) {
            timeStale = false;
            readAtNs = execution.lastCallNs;
            nowNs = node.recording().nowNs();
        }
        return nowNs;
    }

    /** Returns the recording state of a connection, or null if its requests are not recorded. */
    private @Nullable ReplyProgress progressOf(Connection client) {
        ReplyProgress progress = client.replyProgress;
        if (progress == null && !client.unrecorded) {
            progress = open(client);
        }
        if (progress != null) {
            node.identify(progress, client.session.name());
        }
        return progress;
    }

    private @Nullable ReplyProgress open(Connection client) {
        Stream stream = client.stream();
        ReplyProgress progress;
        if (client.closed || client.session.isAdministrative()) {
            progress = null;
        } else if (stream == null) {
            progress = client.kind() == Caller.Kind.IN_PROCESS
                    ? node.open(IN_PROCESS, () -> Long.MAX_VALUE, UndeliveredBytes.NONE)
                    : null;
        } else {
            boolean isClient = client.kind() == Caller.Kind.CLIENT
                    && stream.plane() == StreamPlane.CLIENT
                    && !node.recording().isServer(stream.peerEndpoint());
            progress =
                    isClient ? node.open(stream.peerEndpoint(), sentBytesOf(client), stream.undeliveredBytes()) : null;
        }
        client.replyProgress = progress;
        client.unrecorded = progress == null;
        if (progress != null) {
            client.onClosed(new Runnable() {
                @Override
                public void run() {
                    node.close(progress);
                }
            });
        }
        return progress;
    }

    private static LongSupplier sentBytesOf(Connection client) {
        return new LongSupplier() {
            @Override
            public long getAsLong() {
                return client.sentBytes();
            }
        };
    }

    /** Called before a write command runs. */
    void beforeWrite(Request request) {
        boolean needsKeys = !request.client().unrecorded || request.command().has(CommandFlag.ASKING);
        if (needsKeys && request.client().kind() != Caller.Kind.MASTER) {
            keysOwner = null;
            keys.before(request.command().spec(), request.args(), databaseOf(request), env.nowMs());
        }
    }

    private Database databaseOf(Request request) {
        return dataset.database(request.session().database());
    }

    /** Called when a write command has changed data, before it is propagated. */
    void onChange(Request request, boolean outermost) {
        Connection client = request.client();
        if (client.kind() == Caller.Kind.MASTER
                || execution.isForked()
                || role.isReplica() && progressOf(client) == null) {
            return;
        }
        if (!client.unrecorded) {
            keys.after(request.args(), databaseOf(request), env.nowMs());
            keysOwner = client;
        }
        if (outermost) {
            client.changes = NodeRecorder.WRITE;
            return;
        }
        ReplyProgress progress = progressOf(client);
        if (progress != null) {
            client.changes = NodeRecorder.UNIT;
            int flags = request.caller().isNested() ? NodeRecorder.IN_SCRIPT : NodeRecorder.IN_TRANSACTION;
            flags |= node.beginWrite(keys, 0, -1, unansweredNs(client, progress, request.args(), client.out.length()));
            add(progress, flags, request.command(), request.args(), client.sentBytes + client.out.length());
            node.endWrite(flags, keys, request.args());
            keysOwner = null;
        }
    }

    /**
     * Called when a command from the master has failed.
     *
     * @param queued the command if it is one of a transaction whose other commands still run, or else null
     */
    void onSkipped(Connection master, @Nullable Request queued) {
        long lengthBytes = master.receivedBytes() - master.appliedBytes();
        if (queued == null) {
            node.addSkipped(lengthBytes);
        } else {
            node.addSkipped(lengthBytes, queued.command().spec(), queued.args());
        }
    }

    /** Called when the reply to a request is in the client's buffer, from {@code start} to {@code end}. */
    void onReply(Connection client, @Nullable Command command, Args args, int start, int end) {
        int flags = client.changes;
        client.changes = 0;
        if (flags == 0 && client.stream() == null) {
            return;
        }
        ReplyProgress progress = progressOf(client);
        if (flags != 0 && clusterEnabled && command != null && command.has(CommandFlag.ASKING)) {
            Stream stream = client.stream();
            node.addImport(stream == null ? "" : stream.peerEndpoint(), args, keys);
            return;
        }
        if (progress == null) {
            if (flags != 0 && clusterEnabled && command != null && isOperatorDelete(client, command)) {
                node.history()
                        .onKeyDropped(
                                Arrays.copyOfRange(args.buffer(), args.offset(1), args.offset(1) + args.length(1)));
            }
            return;
        }
        if (clusterEnabled && client.kind() == Caller.Kind.REPLICA) {
            node.addOutsideReplica(); // the deployment's own replicas are not recorded
        }
        long replyEndBytes = client.sentBytes + end;
        if (flags != 0) {
            flags |= beginWrite(client, progress, command, args, start);
        }
        if (end <= start) {
            // CLIENT REPLY SKIP has already expired here, but no other write of a connection is without a reply.
            boolean skipped = flags != 0 && client.stream() != null;
            flags |= skipped || client.session.replies.isMuted() ? NodeRecorder.MUTED : 0;
        }
        if (command == null || end > start && client.out.buffer()[start] == '-') {
            addFailed(progress, flags, command, args, errorAt(client.out, start, end), replyEndBytes);
        } else if (flags != 0 || !client.session.inTransaction() || !isQueuedWrite(command)) {
            add(progress, flags, command, args, replyEndBytes);
        }
        node.endWrite(flags, keys, args);
    }

    private int beginWrite(Connection client, ReplyProgress progress, @Nullable Command command, Args args, int start) {
        if (keysOwner != client) { // a transaction or script, or a command that has waited since its change
            keys.clear();
        }
        keysOwner = null;
        Stream stream = client.stream();
        if (stream == null) {
            return node.beginWrite(keys, 0, -1, 0);
        }
        boolean waitsByDesign = command != null && command.has(CommandFlag.BLOCKING);
        return node.beginWrite(
                keys,
                waitsByDesign ? 0 : nowNs() - progress.sentNs(client.receivedBytes(), nowNs() - stream.inputDelayNs()),
                Math.max(stream.sincePeerClosedNs(), client.isPeerClosed() ? 0 : -1),
                isWrite(command) ? unansweredNs(client, progress, args, start) : 0);
    }

    /** Returns for how long the client has been missing the reply to the same command, or 0. */
    private long unansweredNs(Connection client, ReplyProgress progress, Args args, int replyStart) {
        Stream stream = client.stream();
        return stream != null && stream.delaysOutput()
                ? node.addDelayedReply(progress, args, client.sentBytes + replyStart, nowNs())
                : 0;
    }

    /** A fault plan sends this to undo a migration. The node's own deletions, as in {@code MIGRATE}, do not count. */
    private static boolean isOperatorDelete(Connection client, Command command) {
        return client.session.isAdministrative()
                && client.kind() != Caller.Kind.NODE
                && command.name().equals("del");
    }

    private static boolean isWrite(@Nullable Command command) {
        return command != null && command.has(CommandFlag.WRITE);
    }

    /** Such a command is recorded when it runs. */
    private static boolean isQueuedWrite(Command command) {
        return command.has(CommandFlag.WRITE) && Dispatcher.isQueued(command.trait);
    }

    /** Called when a command of a transaction has written an error reply at {@code start}. */
    void onErrorInTransaction(Request request, int start) {
        ReplyProgress progress = request.client().stream() == null ? null : progressOf(request.client());
        if (progress != null) {
            RespWriter out = request.caller().out();
            Command command = request.command();
            byte[] error = errorAt(out, start, out.length());
            node.addError(
                    progress, command.name(), RequestCapture.hasSecrets(command) ? codeOf(error) : error, nowNs());
            if (isWrite(command)) {
                node.addRefusedWrite(progress);
            }
        }
    }

    private void add(ReplyProgress progress, int flags, Command command, Args args, long replyEndBytes) {
        if (command.recordedIndex == 0 && !RequestCapture.hasSecrets(command)) {
            command.recordedIndex = node.recording().commandIndex(command.spec());
        }
        if (command.recordedIndex != 0) {
            node.add(progress, flags, command.recordedIndex, command.spec(), args, nowNs(), replyEndBytes);
        } else {
            node.add(
                    progress,
                    flags,
                    command.spec(),
                    args,
                    command.secretArgs(args),
                    Bytes.EMPTY,
                    nowNs(),
                    replyEndBytes);
        }
    }

    /**
     * Records a failed request. If it may contain credentials, all arguments and the error's text are dropped: a
     * malformed request has them at unexpected places, and errors quote arguments.
     */
    private void addFailed(
            ReplyProgress progress, int flags, @Nullable Command command, Args args, byte[] reply, long replyEndBytes) {
        BitSet secrets = null;
        byte[] error = reply;
        if (command == null || RequestCapture.hasSecrets(command)) {
            secrets = new BitSet();
            Redaction.from(command == null || command.parent() == null ? 1 : 2).mark(args, secrets);
            error = startsWith(reply, "ERR unknown command")
                    ? Bytes.latin1("ERR unknown command")
                    : startsWith(reply, "ERR ") ? codeOf(reply) : reply;
        }
        node.add(
                progress, flags, command == null ? null : command.spec(), args, secrets, error, nowNs(), replyEndBytes);
        if (error.length > 0 && !isRoutine(command, args, reply)) {
            String name = command != null
                    ? command.name()
                    : Bytes.text(args.buffer(), args.offset(0), Math.min(args.length(0), Byte.SIZE * 4));
            node.addError(progress, name, error, nowNs());
            if ((flags & (NodeRecorder.WRITE | NodeRecorder.UNIT)) == 0 && isWrite(command)) {
                node.addRefusedWrite(progress);
            }
        }
    }

    /** Returns true for the errors that client libraries expect: redirects, script cache misses and feature probes. */
    private static boolean isRoutine(@Nullable Command command, Args args, byte[] error) {
        if (startsWith(error, "MOVED ") || startsWith(error, "ASK ") || startsWith(error, "REDIRECT ")) {
            return true;
        }
        if (command != null && command.trait == CommandTrait.SCRIPT) {
            return startsWith(error, "NOSCRIPT ");
        }
        if (args.is(0, "client") && args.count() > 1) {
            return args.is(1, "setinfo") || args.is(1, "maint_notifications") || args.is(1, "capa");
        }
        return args.is(0, "hello") && !startsWith(error, "WRONGPASS ");
    }

    /** Returns the text of the error reply in that range, or an empty array if there is none. */
    private static byte[] errorAt(RespWriter out, int start, int end) {
        int textEnd = Math.min(end - "\r\n".length(), start + MAX_ERROR_BYTES);
        return textEnd <= start || out.buffer()[start] != '-'
                ? Bytes.EMPTY
                : Arrays.copyOfRange(out.buffer(), start + 1, textEnd);
    }

    private static byte[] codeOf(byte[] error) {
        int end = 0;
        while (end < error.length && error[end] != ' ') {
            end++;
        }
        return Arrays.copyOf(error, end);
    }

    private static boolean startsWith(byte[] error, String prefix) {
        for (int i = 0; i < prefix.length(); i++) {
            if (i == error.length || error[i] != prefix.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
