package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Transport.NotSentException;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.RuntimeClosedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a node of another machine. The event loop does its I/O, so a send never blocks.
 */
final class RemoteConnection implements NodeConnection, RespLink.Owner {
    /** The limit of the connect, the TLS handshake and the authentication together, and of a {@code PING}. */
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(2);
    /** After this idle time, a {@code PING} precedes the command, because the peer may have vanished silently. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeRuntime runtime;
    private final Waits waits;
    private final NodeHost host;
    private final RespLink link;
    private final Queue<RespValue> replies = new ConcurrentLinkedQueue<>();
    /** Released for each reply, and when the connection ends. */
    private final Semaphore events = new Semaphore(0);

    private volatile @Nullable String endReason;
    private long lastReplyNs;

    private RemoteConnection(NodeRuntime runtime, Waits waits, ClientHost.Dial dial) {
        this.runtime = runtime;
        this.waits = waits;
        this.host = dial.host();
        this.link =
                runtime.call(host, () -> new RespLink(handler -> host.net().connect(dial.listener(), handler), this));
    }

    /** Connects and authenticates. */
    static RemoteConnection open(NodeRuntime runtime, Waits waits, ClientHost.Dial dial) throws IOException {
        RemoteConnection connection = new RemoteConnection(runtime, waits, dial);
        try {
            Reply reply = connection.greet(dial.greeting().command);
            if (reply.isError()) {
                throw new IOException(reply.readableText());
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private Reply greet(byte[][] command) throws IOException {
        send(List.<byte[][]>of(command));
        return receive(GREETING_TIMEOUT, () -> false);
    }

    /** Returns false if the connection has ended, or was idle and fails a {@code PING}. */
    @Override
    public boolean isUsable() {
        try {
            return isOpen()
                    && (waits.nowNs() - lastReplyNs < IDLE_NS
                            || !greet(RequestArgs.utf8("PING")).isError("NOAUTH"));
        } catch (IOException stale) {
            return false;
        }
    }

    private boolean isOpen() {
        return endReason == null && host.isAlive();
    }

    @Override
    public void send(List<byte[][]> commands) throws NotSentException {
        Request request = new Request(commands);
        boolean sent;
        try {
            sent = runtime.call(host, () -> {
                if (!isOpen()) {
                    return false;
                }
                link.submit(request);
                return true;
            });
        } catch (RuntimeClosedException e) {
            throw new NotSentException("the client is closed", e);
        }
        if (!sent) {
            throw new NotSentException(reason(), null);
        }
    }

    @Override
    public Reply receive(Duration timeout, BooleanSupplier replaced) throws IOException {
        long endNs = waits.nowNs() + timeout.toNanos();
        while (true) {
            boolean signalled = awaitEvent(Math.min(CHECK_INTERVAL_NS, endNs - waits.nowNs()));
            boolean open = isOpen(); // read first: the last reply precedes the end
            RespValue reply = signalled || !open ? replies.poll() : null;
            if (reply != null) {
                lastReplyNs = waits.nowNs();
                return new Reply(reply);
            }
            if (!open) {
                throw new IOException(reason());
            }
            if (waits.nowNs() - endNs >= 0) {
                throw new IOException("no reply within " + Durations.format(timeout));
            }
            if (replaced.getAsBoolean()) {
                throw new IOException("no reply, and another node has taken over the slot");
            }
        }
    }

    private boolean awaitEvent(long limitNs) throws IOException {
        try {
            return waits.acquire(events, limitNs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the reply", e);
        }
    }

    private String reason() {
        String reason = endReason;
        return reason != null ? reason : "the client's connections were closed";
    }

    /** Resets the connection, so that the kernel does not deliver an abandoned command later. */
    @Override
    public void close() {
        if (isOpen()) {
            runtime.ifOpen(() -> {
                if (host.isAlive()) {
                    host.markDirty();
                    link.abort(CloseCause.RESET);
                }
            });
        }
    }

    @Override
    public void onEnd(CloseCause cause) {
        endReason = switch (cause) {
            case END_OF_STREAM -> "the connection was closed";
            case RESET -> "the connection was reset";
            case REFUSED -> "the connection was refused";
            case TIMED_OUT -> "the connection timed out";
        };
        events.release();
    }

    @Override
    public void onProtocolError(RespProtocolException error) {
        endReason = "the reply is not valid RESP: " + error.text();
    }

    /** Encoded on the caller's thread, so that a command too large for the heap fails alone. */
    private final class Request implements RespLink.Request {
        private final List<byte[]> encoded;

        Request(List<byte[][]> commands) {
            encoded = commands.stream().map(RespWriter::request).toList();
        }

        @Override
        public void write(RespWriter out) {
            encoded.forEach(command -> out.raw(command, 0, command.length));
        }

        @Override
        public int replies() {
            return encoded.size();
        }

        @Override
        public void onReply(RespValue reply, int remaining) {
            replies.add(reply);
            events.release();
        }
    }
}
