package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The client's endpoint on the runtime's network. Its connections are non-blocking sockets on the nodes' event loop or,
 * to machines of the same deployment, virtual streams to which this machine's network faults apply. It does not depend
 * on a running node, and is created at the first redirect. Thread-safe: its state changes only at safepoints.
 */
final class ClientHost {
    /** What a new connection needs. {@code greeting} is its first command. */
    record Dial(NodeHost host, Listener listener, Greeting greeting) {}

    /** The first command of a connection. Not a record, so that the password is not printed. */
    static final class Greeting {
        final byte[][] command;

        Greeting(byte[]... command) {
            this.command = command;
        }
    }

    private final NodeRuntime runtime;
    private final ManagedNode neighbour;
    private final String endpoint;
    private @Nullable NodeHost host;
    private @Nullable TlsSettings tls;
    private boolean closed;

    /** Creates an endpoint that shares the network faults, credentials and certificates of {@code neighbour}. */
    ClientHost(NodeRuntime runtime, ManagedNode neighbour) {
        this.runtime = runtime;
        this.neighbour = neighbour;
        this.endpoint = "client:beside-" + neighbour.name();
    }

    /**
     * Prepares a connection.
     *
     * @throws IllegalStateException if the client is closed
     * @throws IllegalArgumentException if the certificate files are unusable
     */
    Dial dial(Address to) {
        return runtime.callAtSafepoint(() -> {
            NodeHost live = liveHost();
            ServerConfig config = neighbour.config();
            boolean secure = config.flag(ConfigKey.TLS_CLUSTER);
            if (secure) {
                loadTls(live, TlsConfigurer.settings(config));
            }
            return new Dial(live, secure ? Listener.ofTlsClients(to) : Listener.ofClients(to), greeting(config));
        });
    }

    private NodeHost liveHost() {
        if (closed) {
            throw new IllegalStateException("the client is closed");
        }
        if (host == null || !host.isAlive()) {
            host = runtime.createHost(endpoint);
            tls = null;
            runtime.network().colocate(endpoint, neighbour.name());
        }
        return host;
    }

    private void loadTls(NodeHost live, TlsSettings settings) {
        if (!settings.equals(tls)) { // CertificateRenewal loads changed files
            live.net().configureTls(settings);
            tls = settings;
        }
    }

    private static Greeting greeting(ServerConfig config) {
        byte[] user = Bytes.utf8(config.imported().username());
        byte[] password = Bytes.utf8(config.password());
        if (password.length == 0) {
            user = Bytes.latin1(config.text(ConfigKey.MASTERUSER));
            password = Bytes.latin1(config.text(ConfigKey.MASTERAUTH));
        }
        if (password.length == 0) {
            return new Greeting(RequestArgs.utf8("PING"));
        }
        byte[] auth = Bytes.utf8("AUTH");
        return user.length == 0 ? new Greeting(auth, password) : new Greeting(auth, user, password);
    }

    /** Closes every connection. */
    void close() {
        runtime.ifOpen(() -> {
            closed = true;
            if (host != null) {
                host.kill();
                runtime.network().colocate(endpoint, null);
            }
        });
    }
}
