package io.clusterjar.internal.simulation.client;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;

/** The AUTH request of a new connection. Its reply is ignored; the next command reports any authentication error. */
record AuthRequest(String username, String password) implements RespLink.Request {
    @Override
    public void write(RespWriter out) {
        out.array(username.isEmpty() ? 2 : 3);
        out.bulk("AUTH");
        if (!username.isEmpty()) {
            out.bulk(Bytes.utf8(username));
        }
        out.bulk(Bytes.utf8(password));
    }

    @Override
    public void onReply(RespValue reply, int remaining) {}
}
