package io.clusterjar.proxy.twemproxy;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Fifo;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.RequestParser;
import io.clusterjar.proxy.Loss;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** A twemproxy client connection. An unknown or malformed request closes it without a reply. */
final class PoolClient implements StreamHandler {
    private static final byte[] OK = Bytes.latin1("+OK\r\n");
    private static final byte[] PONG = Bytes.latin1("+PONG\r\n");
    private static final byte[] NO_PASSWORD = Bytes.latin1("-ERR Client sent AUTH, but no password is set\r\n");
    private static final byte[] WRONG_PASSWORD = Bytes.latin1("-ERR invalid password\r\n");
    private static final byte[] NO_AUTH = Bytes.latin1("-NOAUTH Authentication required\r\n");

    private final Pool pool;
    private final Stream stream;
    private final RequestParser requests;
    private final Fifo<Exchange> waiting = new Fifo<>();
    private boolean authenticated;
    /** True after {@code QUIT}, while replies are pending. */
    private boolean leaving;

    private boolean gone;

    PoolClient(Pool pool, Stream stream) {
        this.pool = pool;
        this.stream = stream;
        requests = new RequestParser(pool.ports.memory());
        requests.arraysOnly(true);
        authenticated = pool.config.redisAuth.isEmpty();
    }

    Stream stream() {
        return stream;
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        if (leaving || gone) {
            return;
        }
        requests.feed(bytes, offset, length);
        try {
            for (Args args = requests.next(); args != null; args = requests.next()) {
                Shape shape = Shape.of(args);
                if (shape == null) {
                    throw new ProtocolError("unknown request " + args.text(0));
                }
                handle(shape, args);
                if (leaving) {
                    return;
                }
            }
            requests.keepRest();
            if (requests.isStarved()) {
                throw new ProtocolError("out of memory reading a request");
            }
        } catch (ProtocolError e) {
            pool.clientErrors++;
            end();
        }
    }

    private void handle(Shape shape, Args args) {
        if (shape == Shape.QUIT) {
            leave();
        } else if (shape == Shape.AUTH) {
            say(login(args));
        } else if (!authenticated) {
            say(NO_AUTH);
        } else if (shape == Shape.PING) {
            say(PONG);
        } else if (shape == Shape.MOVE) {
            throw new ProtocolError("MOVE is not forwarded");
        } else {
            forward(shape, args);
        }
    }

    /** Closes the connection after the pending replies. */
    private void leave() {
        leaving = true;
        if (waiting.isEmpty()) {
            leaveNow();
        }
    }

    private void leaveNow() {
        gone = true;
        stream.close();
        pool.left(this);
    }

    private byte[] login(Args args) {
        if (pool.config.redisAuth.isEmpty()) {
            return NO_PASSWORD;
        }
        authenticated = MessageDigest.isEqual(args.copy(1), Bytes.utf8(pool.config.redisAuth));
        return authenticated ? OK : WRONG_PASSWORD;
    }

    private void forward(Shape shape, Args args) {
        Exchange exchange = new Exchange(this);
        waiting.add(exchange);
        int step = shape.wordsOfPart();
        if (step > 0 && args.count() > 1 + step) {
            if (shape == Shape.MGET && pool.isEmpty()) {
                throw new ProtocolError("MGET has no server");
            }
            Split.send(pool, exchange, shape, args);
            return;
        }
        int key = shape.firstKey();
        pool.forward(
                exchange,
                args.buffer(),
                key == 0 ? 0 : args.offset(key),
                key == 0 ? 0 : args.length(key),
                args.buffer(),
                requests.requestOffset(),
                requests.requestBytes());
    }

    /** Replies without contacting a server. */
    private void say(byte[] reply) {
        Exchange exchange = new Exchange(this);
        waiting.add(exchange);
        answer(exchange, reply, 0, reply.length);
    }

    void answer(Exchange exchange, byte[] buffer, int offset, int length) {
        if (gone) {
            return;
        }
        if (waiting.peek() != exchange) {
            exchange.keep(buffer, offset, length);
            return;
        }
        write(buffer, offset, length);
        for (byte[] next = nextReply(); next != null; next = nextReply()) {
            write(next, 0, next.length);
        }
        if (leaving && waiting.isEmpty()) {
            leaveNow();
        }
    }

    /** Writes the reply to the oldest pending request. */
    private void write(byte[] reply, int offset, int length) {
        stream.write(reply, offset, length);
        if (waiting.remove().isLast) {
            pool.ports.timers().after(0, this::giveUp); // replies that are ready by then are still sent
        }
    }

    private void giveUp() {
        if (!gone) {
            pool.clientErrors++;
            leaveNow();
        }
    }

    private byte @Nullable [] nextReply() {
        Exchange first = waiting.peek();
        return first == null ? null : first.reply();
    }

    void fail(Exchange exchange, Loss loss) {
        pool.forwardErrors++;
        byte[] error = Bytes.latin1("-ERR " + loss.text() + "\r\n");
        answer(exchange, error, 0, error.length);
    }

    /** Closes the connection immediately and drops the pending replies. */
    void end() {
        if (!gone) {
            gone = true;
            stream.closeNow();
            pool.left(this);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        if (gone) {
            return;
        }
        gone = true;
        if (cause == CloseCause.END_OF_STREAM) {
            pool.clientEnds++;
        } else {
            pool.clientErrors++;
        }
        pool.left(this);
    }
}
