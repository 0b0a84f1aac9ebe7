package io.clusterjar.simulation.client;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.RespLink;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;

/** The AUTH request of a new connection. Its reply is ignored; the next command reports any authentication error. */
record AuthRequest(String password) implements RespLink.Request {
    @Override
    public void write(RespWriter out) {
        out.array(2);
        out.bulk("AUTH");
        out.bulk(Bytes.utf8(password));
    }

    @Override
    public void onReply(RespValue reply, int remaining) {}
}
