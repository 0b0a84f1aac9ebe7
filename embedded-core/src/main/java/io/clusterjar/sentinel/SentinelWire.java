package io.clusterjar.sentinel;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.RespLink;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.sentinel.brain.Wire;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A sentinel's outgoing connection over the node's network. */
final class SentinelWire implements Wire, RespLink.Owner {
    private final Runnable onEnd;
    private final RespLink link;
    private boolean closed;

    SentinelWire(Net net, Door door, Runnable onEnd) {
        this.onEnd = onEnd;
        link = new RespLink(handler -> net.connect(door, handler), this);
    }

    @Override
    public void send(Consumer<RespValue> onReply, String... words) {
        submit(onReply, 1, words);
    }

    @Override
    public void listen(Consumer<RespValue> onMessage, String... words) {
        submit(onMessage, Integer.MAX_VALUE, words);
    }

    private void submit(Consumer<RespValue> onReply, int replies, String... words) {
        link.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                out.array(words.length);
                for (String word : words) {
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
        end();
    }

    @Override
    public void onNonsense(ProtocolError error) {
        end();
    }

    private void end() {
        if (!closed) {
            closed = true;
            onEnd.run();
        }
    }
}
