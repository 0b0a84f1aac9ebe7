package io.clusterjar.client;

import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.DirectStream;
import io.clusterjar.net.Net;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.protocol.RespReader;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a node without a socket: what is sent is handled within the call, what the node writes is
 * kept until it is taken. Used while the node stands still, or on its thread.
 */
public final class LocalStream extends DirectStream {
    /** What the network would call whoever is inside. */
    public static final String ENDPOINT = "client:in-jvm";

    private static final Address NOWHERE = new Address("127.0.0.1", 0);

    private @Nullable StreamHandler handler;
    private final RespWriter request = new RespWriter();
    private final RespReader replies = new RespReader();
    private final boolean administrative;
    private boolean passesBy;

    /** Connects to the node at {@code node}, which takes the stream through {@code acceptor}. */
    public LocalStream(Address node, Net.StreamAcceptor acceptor) {
        this(node, acceptor, false);
    }

    /** Connects as an application or, if {@code administrative}, as the deployment itself. */
    public LocalStream(Address node, Net.StreamAcceptor acceptor, boolean administrative) {
        super(node, NOWHERE, ENDPOINT, StreamPlane.CLIENT);
        this.administrative = administrative;
        this.handler = acceptor.onAccept(this);
    }

    @Override
    public boolean isAdministrative() {
        return administrative;
    }

    /** Hands a command to the node. Its reply can be taken after the node's turn, unless the node lets it wait. */
    public void send(byte[]... words) {
        try {
            request.array(words.length);
            for (byte[] word : words) {
                request.bulk(word);
            }
            if (handler != null) {
                handler.onData(this, request.buffer(), 0, request.length());
            }
        } finally {
            request.truncate(0); // or what is left of it would begin the next
        }
    }

    /** The next reply, or null when none has come. */
    public @Nullable RespValue take() {
        RespValue next = replies.next();
        if (passesBy && next != null && !(next instanceof RespValue.Push)) {
            passesBy = false;
            return replies.next();
        }
        return next;
    }

    /** Nobody will take the next reply, which has not come yet. */
    public void passByReply() {
        passesBy = true;
    }

    /** Leaves the node. */
    public void leave() {
        if (isOpen() && handler != null) {
            close();
            handler.onClose(this, CloseCause.END_OF_STREAM);
        }
    }

    /** The node is dead: nothing leads to it any more. */
    public void nodeDied() {
        close();
        handler = null;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        replies.feed(bytes, offset, length);
    }
}
