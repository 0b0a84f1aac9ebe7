package io.clusterjar.engine.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * An in-process client connection. The node handles a request within {@link #send}, and replies are buffered until they
 * are polled. Used on the node's thread or while the node is at a safepoint. {@link #poll} and {@link #hasEnded} are
 * thread-safe.
 */
public final class InProcessStream extends DirectStream {
    /** The network endpoint name of in-process callers. */
    public static final String ENDPOINT = "client:in-jvm";

    private static final Address CLIENT_ADDRESS = new Address("127.0.0.1", 0);

    private @Nullable StreamHandler handler;
    private final RespWriter request = new RespWriter();
    private final RespReader replies = new RespReader();
    private final boolean administrative;
    private boolean skipNextReply;
    private @Nullable Runnable onChange;

    public InProcessStream(Address node, Net.StreamAcceptor acceptor) {
        this(node, acceptor, false);
    }

    /** Connects as an application or, if {@code administrative}, as the deployment itself. */
    public InProcessStream(Address node, Net.StreamAcceptor acceptor, boolean administrative) {
        super(node, CLIENT_ADDRESS, ENDPOINT, StreamPlane.CLIENT);
        this.administrative = administrative;
        this.handler = acceptor.onAccept(this);
    }

    @Override
    public boolean isAdministrative() {
        return administrative;
    }

    /**
     * Passes a command to the node. Unless the command blocks, its reply is available after the node's iteration ends.
     */
    public void send(byte[]... args) {
        try {
            request.array(args.length);
            for (byte[] arg : args) {
                request.bulk(arg);
            }
            send(request);
        } finally {
            request.truncate(0); // a partial request must not precede the next one
        }
    }

    /** Passes commands that are already encoded. */
    public void send(RespWriter commands) {
        if (handler != null) {
            handler.onData(this, commands.buffer(), 0, commands.length());
        }
    }

    /** Sets a task that runs on the node's thread after output has arrived, and when the stream closes. */
    public void onChange(Runnable task) {
        onChange = task;
    }

    private void signal() {
        if (onChange != null) {
            onChange.run();
        }
    }

    /** Returns true once no further output can arrive. */
    public synchronized boolean hasEnded() {
        return !isOpen();
    }

    /** Returns the next reply, or null if none has arrived. */
    public synchronized @Nullable RespValue poll() {
        RespValue next = replies.next();
        if (skipNextReply && next != null && !(next instanceof RespValue.Push)) {
            skipNextReply = false;
            return replies.next();
        }
        return next;
    }

    /** Discards the next reply when it arrives. Push messages do not count. */
    public void discardNextReply() {
        skipNextReply = true;
    }

    public void disconnect() {
        if (isOpen() && handler != null) {
            close();
            handler.onClose(this, CloseCause.END_OF_STREAM);
        }
    }

    /** Closes the stream and drops the reference to the stopped node. */
    public void onNodeStopped() {
        close();
        handler = null;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        synchronized (this) {
            replies.feed(bytes, offset, length);
        }
        signal();
    }

    @Override
    public void close() {
        synchronized (this) {
            super.close();
        }
        signal();
    }

    @Override
    public void closeNow() {
        close();
    }

    @Override
    public void reset() {
        close();
    }
}
