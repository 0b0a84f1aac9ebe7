package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.NodeLogin;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.function.Consumer;

/** A connection to the client port of the other node of a migration. It authenticates like a replica. */
final class PeerLink implements RespLink.Owner {
    private final RespLink link;
    private final Runnable onLost;
    private int pendingReplies;

    PeerLink(MigrationPorts ports, KnownNode peer, Runnable onLost) {
        this.onLost = onLost;
        ServerConfig config = ports.config();
        boolean tls = config.flag(ConfigKey.TLS_REPLICATION);
        Address address = new Address(peer.ip(), peer.port(tls));
        Listener endpoint = tls ? Listener.ofTlsClients(address) : Listener.ofClients(address);
        link = new RespLink(handler -> ports.net().connect(endpoint, handler), this);
        List<String> auth = config.profile().isValkey() ? NodeLogin.ofReplica(config) : NodeLogin.ofOperator(config);
        if (!auth.isEmpty()) {
            // If authentication is required and fails, so does the next request.
            send(auth.stream().map(Bytes::latin1).toArray(byte[][]::new), _ -> {});
        }
    }

    void send(byte[][] command, Consumer<RespValue> onReply) {
        pendingReplies++;
        link.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                out.array(command.length);
                for (byte[] word : command) {
                    out.bulk(word);
                }
            }

            @Override
            public void onReply(RespValue reply, int remaining) {
                pendingReplies--;
                onReply.accept(reply);
            }
        });
    }

    /** Returns true if every request has been answered. */
    boolean isIdle() {
        return pendingReplies == 0;
    }

    /** Closes the connection without any further callback, and discards unsent data. */
    void close() {
        if (!isIdle()) {
            link.stream().reset();
        }
        link.close();
    }

    @Override
    public boolean connectsAsAdministrator() {
        return true;
    }

    @Override
    public void onEnd(CloseCause cause) {
        onLost.run();
    }

    @Override
    public void onProtocolError(RespProtocolException error) {} // onEnd has already been called
}
