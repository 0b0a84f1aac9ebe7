package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RequestParser;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.predixy.Authority.Permissions;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.KeyLayout;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.Kind;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Fifo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A predixy client connection. Parses requests and writes the replies in request order. Requests that arrive during a
 * blocking command, the end of a transaction or a {@link TopologyLoad} are deferred.
 */
final class PredixyClient implements StreamHandler {
    /** The commands that are accepted in the inline protocol. */
    private static final List<Kind> INLINE_COMMANDS = List.of(Kind.PING, Kind.AUTH, Kind.SELECT, Kind.QUIT);

    final PredixyDispatcher dispatcher;
    final PredixySession session;

    private final Stream stream;
    private final RequestParser parser;
    private final Fifo<ReplySlot> slots = new Fifo<>();
    /** Requests that have not been dispatched yet. */
    private final Fifo<ReplySlot> deferred = new Fifo<>();

    private boolean closing;
    private boolean closed;
    private long activeNs;

    /** Null until the client has authenticated, if a password is required. */
    @Nullable
    Permissions permissions;

    PredixyClient(PredixyDispatcher dispatcher, Stream stream) {
        this.dispatcher = dispatcher;
        this.stream = stream;
        session = new PredixySession(this);
        parser = new RequestParser(dispatcher.pool.ports.memory());
        permissions = dispatcher.config.authority.withoutPassword();
        activeNs = dispatcher.nowNs();
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns true if no request is pending and there has been no traffic since {@code ns}. */
    boolean isIdleSince(long ns) {
        return slots.isEmpty() && activeNs <= ns;
    }

    /** Returns true while a request is pending. */
    boolean isWaiting() {
        return !slots.isEmpty();
    }

    /** Returns the time since the last traffic. */
    long idleNs() {
        return dispatcher.nowNs() - activeNs;
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        if (closed || closing) {
            return;
        }
        activeNs = dispatcher.nowNs();
        dispatcher.pool.stats.receivedFromClients += length;
        parser.feed(bytes, offset, length);
        try {
            for (Args args = parser.next(); args != null; args = parser.next()) {
                onRequest(args);
                if (closing || closed) {
                    return;
                }
            }
            parser.retainUnread();
            if (parser.isOutOfMemory()) {
                closeNow();
            }
        } catch (RespProtocolException _) {
            closeNow();
        }
    }

    private void onRequest(Args args) {
        PredixyCommand command = dispatcher.config.commands.find(args);
        if (command == null || parser.wasInline() && !INLINE_COMMANDS.contains(command.kind())) {
            reject("unknown command '" + lowerCaseName(args) + "'");
        } else if (args.count() < command.minArgs()
                || args.count() > command.maxArgs()
                || command.keys() == KeyLayout.PAIRS && args.count() % 2 == 0) {
            reject("wrong number of arguments for '" + command.name() + "' command");
        } else if (command.keys() == KeyLayout.CHANNELS && args.count() > 2) {
            for (int arg = 1; arg < args.count(); arg++) {
                ReplySlot slot = new ReplySlot(null);
                slot.requests = List.of(part(slot, 0, command, args, arg, 1));
                dispatch(slot);
            }
        } else {
            int step = command.keys() == KeyLayout.ALL ? 1 : command.keys() == KeyLayout.PAIRS ? 2 : 0;
            boolean isSplit =
                    step > 0 && args.count() > 1 + step && dispatcher.pool.isSharded() && !session.isInTransaction();
            dispatch(isSplit ? split(command, args, step) : unsplit(command, args));
        }
    }

    /** Converts only ASCII letters, so that a UTF-8 name stays valid. */
    private static String lowerCaseName(Args args) {
        byte[] name = new byte[args.length(0)];
        for (int i = 0; i < name.length; i++) {
            name[i] = (byte) Bytes.lower(args.buffer()[args.offset(0) + i]);
        }
        return Bytes.text(name);
    }

    /**
     * Rejects a request. In a transaction, an empty command is sent instead so that {@code EXEC} fails. The original is
     * not sent, because the server might execute it.
     */
    private void reject(String error) {
        ReplySlot slot = new ReplySlot(null);
        byte[] reply = Bytes.latin1("-ERR " + error.replace('\r', ' ').replace('\n', ' ') + "\r\n");
        if (session.isInTransaction()) {
            slot.errorReply = reply;
            slot.requests = List.of(new ProxyRequest(this, PredixyCommand.NONE, RespWriter.request(""), 0, 0, slot, 0));
            dispatch(slot);
        } else {
            slot.dispatched = true;
            slots.add(slot);
            complete(slot, reply);
        }
    }

    private ReplySlot unsplit(PredixyCommand command, Args args) {
        ReplySlot slot = new ReplySlot(null);
        int arg = command.keyIndex() < args.count() ? command.keyIndex() : 0;
        if (parser.wasInline()) {
            slot.requests = List.of(part(slot, 0, command, args, arg, args.count() - 1));
            return slot;
        }
        int start = parser.requestOffset();
        byte[] bytes = Arrays.copyOfRange(args.buffer(), start, start + parser.requestBytes());
        int keyOffset = arg == 0 ? 0 : args.offset(arg) - start;
        int keyLength = arg == 0 ? 0 : args.length(arg);
        slot.requests = List.of(new ProxyRequest(this, command, bytes, keyOffset, keyLength, slot, 0));
        return slot;
    }

    private ReplySlot split(PredixyCommand command, Args args, int step) {
        int parts = (args.count() - 1) / step;
        ReplySlot slot = new ReplySlot(new ReplyMerger(command.kind(), parts));
        slot.requests = new ArrayList<>(parts);
        for (int i = 0; i < parts; i++) {
            slot.requests.add(part(slot, i, command, args, 1 + i * step, step));
        }
        return slot;
    }

    /** Builds a request from {@code count} arguments, the first of which is the key. */
    private ProxyRequest part(ReplySlot slot, int index, PredixyCommand command, Args args, int first, int count) {
        RespWriter out = new RespWriter();
        out.array(1L + count);
        out.bulk(command.name());
        int keyEnd = 0;
        for (int arg = first; arg < first + count; arg++) {
            out.bulk(args.buffer(), args.offset(arg), args.length(arg));
            keyEnd = keyEnd == 0 ? out.length() - 2 : keyEnd;
        }
        int keyLength = count == 0 ? 0 : args.length(first);
        return new ProxyRequest(this, command, out.toBytes(), keyEnd - keyLength, keyLength, slot, index);
    }

    private void dispatch(ReplySlot slot) {
        slots.add(slot);
        if (mustDefer()) {
            deferred.add(slot);
        } else {
            dispatchNow(slot);
        }
    }

    private boolean mustDefer() {
        return session.isBlocked() || dispatcher.pool.loading.isActive();
    }

    private void dispatchNow(ReplySlot slot) {
        slot.dispatched = true;
        for (ProxyRequest request : slot.requests) {
            dispatcher.dispatch(request);
        }
    }

    void resume() {
        while (!deferred.isEmpty() && !mustDefer() && !closing && !closed) {
            dispatchNow(deferred.remove());
        }
    }

    /** Handles the reply to a request or to one of its parts. */
    void complete(ProxyRequest request, byte[] buffer, int offset, int length) {
        ReplyMerger merger = request.slot.merger;
        byte[] errorReply = request.slot.errorReply;
        if (closed) {
            return;
        }
        if (errorReply != null) {
            complete(request.slot, errorReply);
        } else if (merger != null) {
            if (merger.add(request.part, buffer, offset, length)) {
                complete(request.slot, merger.reply());
            }
        } else if (slots.peek() == request.slot) {
            slots.remove();
            write(buffer, offset, length);
            flush();
        } else {
            request.slot.reply = Arrays.copyOfRange(buffer, offset, offset + length);
        }
    }

    private void complete(ReplySlot slot, byte[] reply) {
        slot.reply = reply;
        flush();
    }

    private void flush() {
        for (ReplySlot first = slots.peek(); first != null && first.reply != null; first = slots.peek()) {
            byte[] reply = first.reply;
            write(reply, 0, reply.length);
            slots.remove();
        }
        ReplySlot next = slots.peek();
        if (closing && (next == null || !next.dispatched)) {
            close();
        }
    }

    private void write(byte[] buffer, int offset, int length) {
        activeNs = dispatcher.nowNs();
        dispatcher.pool.stats.sentToClients += length;
        stream.write(buffer, offset, length);
    }

    /** Writes a Pub/Sub message after the pending replies. */
    void push(byte[] buffer, int offset, int length) {
        ReplySlot next = slots.peek();
        if (next == null || !next.dispatched) {
            write(buffer, offset, length);
            return;
        }
        ReplySlot slot = new ReplySlot(null);
        slot.dispatched = true;
        slots.add(slot);
        complete(slot, Arrays.copyOfRange(buffer, offset, offset + length));
    }

    /** Closes the connection after the pending replies. Deferred requests are dropped. */
    void closeAfterReplies() {
        if (!closing) {
            closing = true;
            flush();
        }
    }

    private void close() {
        if (!closed) {
            closed = true;
            stream.close();
            session.close();
            dispatcher.removeClient(this);
        }
    }

    /** Closes the connection immediately and drops the pending replies. */
    void closeNow() {
        if (!closed) {
            closed = true;
            stream.closeNow();
            session.close();
            dispatcher.removeClient(this);
        }
    }

    @Override
    public void onClose(Stream closedStream, CloseCause cause) {
        if (!closed) {
            closed = true;
            session.close();
            dispatcher.removeClient(this);
        }
    }
}
