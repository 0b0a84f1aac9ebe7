package io.clusterjar.engine.cluster;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.persistence.rdb.DumpWriter;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;

/** A cached connection to a {@code MIGRATE} target. */
final class MigrationSocket implements RespLink.Owner {
    private final KeyMigrator owner;
    private final RespLink link;
    private final boolean administrative;
    final String target;
    boolean opened;
    long database = -1;
    long lastUsedMs;

    MigrationSocket(KeyMigrator owner, Migration.Options options, Net net, Listener endpoint) {
        this.owner = owner;
        this.target = options.target();
        this.administrative = options.administrative();
        this.link = new RespLink(handler -> net.connect(endpoint, handler), this);
    }

    /** Sends all requests of a migration. Each reply is passed to the owner. */
    void send(Migration migration, DumpWriter payload, boolean select, boolean cluster, long nowMs) {
        link.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                migration.writeRequests(out, payload, select, cluster, nowMs);
            }

            @Override
            public int replies() {
                return migration.pendingReplies();
            }

            @Override
            public void onReply(RespValue reply, int remaining) {
                owner.onReply(MigrationSocket.this, reply);
            }
        });
    }

    long queuedBytes() {
        return link.stream().queuedBytes();
    }

    void close() {
        link.close();
    }

    /** Resets the connection and discards unsent data. */
    void abort() {
        link.stream().reset();
        link.close();
    }

    @Override
    public boolean connectsAsAdministrator() {
        return administrative;
    }

    @Override
    public void onOpen() {
        opened = true;
        owner.onOpen(this);
    }

    @Override
    public void onEnd(CloseCause cause) {
        owner.onClose(this, cause);
    }

    @Override
    public void onProtocolError(RespProtocolException error) {} // the owner has already been notified of the close
}
