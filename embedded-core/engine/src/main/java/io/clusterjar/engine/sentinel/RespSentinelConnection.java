package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.sentinel.monitor.SentinelConnection;
import io.clusterjar.engine.util.Bytes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A sentinel's outgoing connection over the node's network. */
final class RespSentinelConnection implements SentinelConnection, RespLink.Owner {
    private final Runnable onClose;
    private final RespLink link;
    private boolean closed;

    RespSentinelConnection(Net net, Listener listener, Runnable onClose) {
        this.onClose = onClose;
        link = new RespLink(handler -> net.connect(listener, handler), this);
    }

    @Override
    public void send(Consumer<RespValue> onReply, String... args) {
        submit(onReply, 1, args);
    }

    @Override
    public void subscribe(Consumer<RespValue> onMessage, String... args) {
        submit(onMessage, Integer.MAX_VALUE, args);
    }

    private void submit(Consumer<RespValue> onReply, int replies, String... args) {
        link.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                out.array(args.length);
                for (String word : args) {
                    out.bulk(Bytes.latin1(word));
                }
            }

            @Override
            public int replies() {
                return replies;
            }

            @Override
            public void onReply(RespValue reply, int missing) {
                if (!closed) {
                    onReply.accept(reply);
                }
            }
        });
    }

    @Override
    public @Nullable String localHost() {
        return link.isOpen() ? link.stream().local().host() : null;
    }

    @Override
    public void close() {
        closed = true;
        link.close();
    }

    @Override
    public void onEnd(CloseCause cause) {
        notifyClosed();
    }

    @Override
    public void onProtocolError(RespProtocolException error) {
        notifyClosed();
    }

    private void notifyClosed() {
        if (!closed) {
            closed = true;
            onClose.run();
        }
    }
}
