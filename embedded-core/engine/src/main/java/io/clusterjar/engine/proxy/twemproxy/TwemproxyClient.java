package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RequestParser;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Fifo;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** A twemproxy client connection. An unknown or malformed request closes it without a reply. */
final class TwemproxyClient implements StreamHandler {
    private static final byte[] OK = Bytes.latin1("+OK\r\n");
    private static final byte[] PONG = Bytes.latin1("+PONG\r\n");
    private static final byte[] NO_PASSWORD = Bytes.latin1("-ERR Client sent AUTH, but no password is set\r\n");
    private static final byte[] WRONG_PASSWORD = Bytes.latin1("-ERR invalid password\r\n");
    private static final byte[] NO_AUTH = Bytes.latin1("-NOAUTH Authentication required\r\n");

    private final TwemproxyPool pool;
    private final Stream stream;
    private final RequestParser parser;
    private final Fifo<TwemproxyRequest> pending = new Fifo<>();
    private boolean authenticated;
    /** True after {@code QUIT}, while replies are pending. */
    private boolean closing;

    private boolean closed;

    TwemproxyClient(TwemproxyPool pool, Stream stream) {
        this.pool = pool;
        this.stream = stream;
        parser = new RequestParser(pool.ports.memory());
        parser.arraysOnly(true);
        authenticated = pool.config.redisAuth.isEmpty();
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        if (closing || closed) {
            return;
        }
        parser.feed(bytes, offset, length);
        try {
            for (Args args = parser.next(); args != null; args = parser.next()) {
                TwemproxyCommandKind kind = TwemproxyCommandKind.of(args);
                if (kind == null) {
                    throw new RespProtocolException("unknown request " + args.text(0));
                }
                handle(kind, args);
                if (closing) {
                    return;
                }
            }
            parser.retainUnread();
            if (parser.isOutOfMemory()) {
                throw new RespProtocolException("out of memory reading a request");
            }
        } catch (RespProtocolException _) {
            pool.clientErrors++;
            closeNow();
        }
    }

    private void handle(TwemproxyCommandKind kind, Args args) {
        if (kind == TwemproxyCommandKind.QUIT) {
            closeAfterReplies();
        } else if (kind == TwemproxyCommandKind.AUTH) {
            replyLocally(authenticate(args));
        } else if (!authenticated) {
            replyLocally(NO_AUTH);
        } else if (kind == TwemproxyCommandKind.PING) {
            replyLocally(PONG);
        } else if (kind == TwemproxyCommandKind.MOVE) {
            throw new RespProtocolException("MOVE is not forwarded");
        } else {
            forward(kind, args);
        }
    }

    /** Closes the connection after the pending replies. */
    private void closeAfterReplies() {
        closing = true;
        if (pending.isEmpty()) {
            close();
        }
    }

    private void close() {
        closed = true;
        stream.close();
        pool.removeClient(this);
    }

    private byte[] authenticate(Args args) {
        if (pool.config.redisAuth.isEmpty()) {
            return NO_PASSWORD;
        }
        authenticated = MessageDigest.isEqual(args.copy(1), Bytes.utf8(pool.config.redisAuth));
        return authenticated ? OK : WRONG_PASSWORD;
    }

    private void forward(TwemproxyCommandKind kind, Args args) {
        TwemproxyRequest request = new TwemproxyRequest(this);
        pending.add(request);
        int step = kind.argsPerKey();
        if (step > 0 && args.count() > 1 + step) {
            if (kind == TwemproxyCommandKind.MGET && pool.allEjected()) {
                throw new RespProtocolException("MGET has no server");
            }
            SplitRequest.send(pool, request, kind, args);
            return;
        }
        int key = kind.firstKey();
        pool.forward(
                request,
                args.buffer(),
                key == 0 ? 0 : args.offset(key),
                key == 0 ? 0 : args.length(key),
                args.buffer(),
                parser.requestOffset(),
                parser.requestBytes());
    }

    /** Replies without contacting a server. */
    private void replyLocally(byte[] reply) {
        TwemproxyRequest request = new TwemproxyRequest(this);
        pending.add(request);
        complete(request, reply, 0, reply.length);
    }

    void complete(TwemproxyRequest request, byte[] buffer, int offset, int length) {
        if (closed) {
            return;
        }
        if (pending.peek() != request) {
            request.bufferReply(buffer, offset, length);
            return;
        }
        write(buffer, offset, length);
        for (byte[] next = nextReply(); next != null; next = nextReply()) {
            write(next, 0, next.length);
        }
        if (closing && pending.isEmpty()) {
            close();
        }
    }

    /** Writes the reply to the oldest pending request. */
    private void write(byte[] reply, int offset, int length) {
        stream.write(reply, offset, length);
        if (pending.remove().closeAfterReply) {
            pool.ports.timers().after(0, this::closeWithError); // replies that are ready by then are still sent
        }
    }

    private void closeWithError() {
        if (!closed) {
            pool.clientErrors++;
            close();
        }
    }

    private byte @Nullable [] nextReply() {
        TwemproxyRequest first = pending.peek();
        return first == null ? null : first.reply();
    }

    void fail(TwemproxyRequest request, DisconnectReason reason) {
        pool.forwardErrors++;
        byte[] error = Bytes.latin1("-ERR " + reason.text() + "\r\n");
        complete(request, error, 0, error.length);
    }

    /** Closes the connection immediately and drops the pending replies. */
    void closeNow() {
        if (!closed) {
            closed = true;
            stream.closeNow();
            pool.removeClient(this);
        }
    }

    @Override
    public void onClose(Stream closedStream, CloseCause cause) {
        if (closed) {
            return;
        }
        closed = true;
        if (cause == CloseCause.END_OF_STREAM) {
            pool.clientEofCount++;
        } else {
            pool.clientErrors++;
        }
        pool.removeClient(this);
    }
}
