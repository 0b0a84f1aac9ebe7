package io.clusterjar.engine.core;

import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;

/** Admits new clients, subject to {@code maxclients} and protected mode. */
public final class ClientAcceptor implements Net.StreamAcceptor {
    private final NodeEnvironment env;
    private final NodeRole role;
    private final AccessControl access;
    private final Connections connections;
    private final Clients clients;

    ClientAcceptor(NodeEnvironment env, NodeRole role, AccessControl access, Connections connections, Clients clients) {
        this.env = env;
        this.role = role;
        this.access = access;
        this.connections = connections;
        this.clients = clients;
    }

    /** Accepts a client. A client that is not admitted gets an error and is closed. */
    @Override
    public Connection onAccept(Stream stream) {
        env.time().update();
        Connection client = connections.open(clients, stream, Caller.Kind.CLIENT);
        admit(client, stream);
        if (stream.isAdministrative()) {
            client.session.makeAdministrative(access.users().superuser());
        }
        client.markPending(); // count it for client eviction
        return client;
    }

    /** Accepts a client from a TLS listener. */
    public Connection acceptTls(Stream stream) {
        Connection client = onAccept(stream);
        client.setTls(true);
        return client;
    }

    /** Returns true if {@code maxclients} leaves no room for another connection. */
    public boolean isFull() {
        return connections.count() + role.clusterConnections() >= env.settings().maxClients;
    }

    private void admit(Connection client, Stream stream) {
        Settings settings = env.settings();
        if (connections.count() + role.clusterConnections() > settings.maxClients) {
            env.stats().rejectedConnections++;
            client.out.error(
                    settings.clusterEnabled
                            ? "ERR max number of clients + cluster connections reached"
                            : "ERR max number of clients reached");
            client.closeAfterReply();
        } else if (!access.accepts(stream.remote())) {
            env.stats().rejectedConnections++;
            client.out.error(AccessControl.PROTECTED);
            client.closeAfterReply();
        } else {
            env.stats().connectionsReceived++;
            if (access.requiresAuth()) {
                client.deauthenticate();
            }
        }
    }
}
