package io.clusterjar.engine.cluster.fanout;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.NodeLogin;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's connections to other masters, one for each. Nodes in one JVM trust each other. Over TCP, a connection
 * authenticates with {@code masteruser} and {@code masterauth}. It uses TLS if {@code tls-cluster} is set.
 */
final class ShardLinks {
    private final Engine engine;
    private final Net net;
    private final Map<String, Link> byNodeId = new LinkedHashMap<>();
    private boolean closed;

    ShardLinks(Engine engine, Net net) {
        this.engine = engine;
        this.net = net;
    }

    /** Sends a request. Later, never within this call, the receiver gets the reply, or null if the connection fails. */
    void send(KnownNode node, byte[][] request, Consumer<@Nullable RespValue> receiver) {
        if (node.isMyself()) {
            later(() -> receiver.accept(runHere(request)));
            return;
        }
        boolean tls = engine.env().config().flag(ConfigKey.TLS_CLUSTER) || node.port() == 0;
        if (node.ip().isEmpty() || node.port(tls) == 0) {
            later(() -> receiver.accept(null));
            return;
        }
        Address address = new Address(node.ip(), node.port(tls));
        Link link = byNodeId.get(node.id());
        if (link != null && !link.address.equals(address)) {
            abort(node.id());
            link = null;
        }
        if (link == null) {
            link = new Link(node.id(), address, tls);
            byNodeId.put(node.id(), link);
        }
        link.send(request, receiver);
    }

    /** Closes an idle connection. It may be dead without a sign, and a write cannot be sent again to find out. */
    void renew(KnownNode node) {
        Link link = byNodeId.get(node.id());
        if (link != null && link.pendingReplies == 0) {
            byNodeId.remove(node.id());
            link.connection.close();
        }
    }

    private @Nullable RespValue runHere(byte[][] request) {
        byte[] reply = engine.inProcessCalls().executeAsAdmin(Args.of(request));
        RespReader reader = new RespReader();
        reader.feed(reply, 0, reply.length);
        return reader.next();
    }

    /** Runs an action outside the current command, and outside a suspended script. */
    private void later(Runnable action) {
        engine.env()
                .timers()
                .after(
                        0,
                        () -> engine.nestedCalls().runWhenIdle(() -> {
                            if (!closed) {
                                action.run();
                            }
                        }));
    }

    /** Drops the connection to a node, so that the next request does not wait behind those without a reply. */
    void abort(String nodeId) {
        Link link = byNodeId.get(nodeId);
        if (link != null) {
            link.connection.abort(CloseCause.TIMED_OUT);
        }
    }

    void abortAll() {
        new ArrayList<>(byNodeId.keySet()).forEach(this::abort);
    }

    void close() {
        closed = true;
        byNodeId.values().forEach(link -> link.connection.close());
        byNodeId.clear();
    }

    private final class Link implements RespLink.Owner {
        private final String nodeId;
        private final Address address;
        private final RespLink connection;
        private int pendingReplies;

        Link(String nodeId, Address address, boolean tls) {
            this.nodeId = nodeId;
            this.address = address;
            Listener endpoint = tls ? Listener.ofTlsClients(address) : Listener.ofClients(address);
            connection = new RespLink(handler -> net.connect(endpoint, handler), this);
            authenticate(engine.env().config());
        }

        private void authenticate(ServerConfig config) {
            List<String> auth = NodeLogin.ofOperator(config);
            if (!auth.isEmpty()) {
                // If authentication is required and fails, so does the next request.
                send(auth.stream().map(Bytes::latin1).toArray(byte[][]::new), _ -> {});
            }
        }

        void send(byte[][] request, Consumer<@Nullable RespValue> receiver) {
            pendingReplies++;
            connection.submit(new RespLink.Request() {
                @Override
                public void write(RespWriter out) {
                    out.array(request.length);
                    for (byte[] word : request) {
                        out.bulk(word);
                    }
                }

                @Override
                public void onReply(RespValue reply, int remaining) {
                    pendingReplies--;
                    if (reply instanceof RespValue.ErrorReply error
                            && error.code().matches("NOAUTH|NOPERM")) {
                        later(() -> connection.abort(CloseCause.RESET)); // the next one uses the current masterauth
                    }
                    receiver.accept(reply);
                }

                @Override
                public void onNotSent(CloseCause cause) {
                    onLost(cause);
                }

                @Override
                public void onLost(CloseCause cause) {
                    later(() -> receiver.accept(null));
                }
            });
        }

        @Override
        public boolean connectsAsAdministrator() {
            return true;
        }

        @Override
        public void onEnd(CloseCause cause) {
            byNodeId.remove(nodeId, this);
        }

        @Override
        public void onProtocolError(RespProtocolException error) {
            engine.env().log().warning("Invalid reply from the shard at " + address + ": " + error.getMessage());
        }
    }
}
