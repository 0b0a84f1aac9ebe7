package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reaches the nodes over TCP or TLS, with one connection to each. */
final class SocketAccess implements NodeAccess {
    static final int MAX_REPLY_BYTES = 64 << 20;

    private final NameResolver names;
    private final Supplier<SocketConnection.Options> options;
    private final Map<Address, Idle> connections = new HashMap<>();

    private record Idle(SocketConnection connection, long sinceMs) {}

    /** Asks for the options at each connection attempt, so that renewed certificates apply. */
    SocketAccess(NameResolver names, Supplier<SocketConnection.Options> options) {
        this.names = names;
        this.options = options;
    }

    @Override
    public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
        Idle idle = connections.remove(node);
        SocketConnection connection = idle == null ? connect(node) : idle.connection();
        try {
            connection.setTimeout((int) timeout.toMillis());
            connection.send(command);
            Reply reply = connection.receive();
            connections.put(node, new Idle(connection, nowMs()));
            return reply;
        } catch (IOException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    private SocketConnection connect(Address node) throws IOException {
        String ip = names.await(node.host(), REPLY_TIMEOUT.toMillis());
        try {
            return new SocketConnection(
                    node.host(), ip, node.port(), options.get(), new SocketConnection.Watchdog() {});
        } catch (IllegalArgumentException unreadableCertificate) {
            throw new IOException(unreadableCertificate.getMessage(), unreadableCertificate);
        }
    }

    @Override
    public NameResolver.Answer resolve(String host) {
        return names.resolve(host);
    }

    @Override
    public void closeIdle(long idleMs) {
        for (Iterator<Idle> all = connections.values().iterator(); all.hasNext(); ) {
            Idle idle = all.next();
            if (nowMs() - idle.sinceMs() >= idleMs) {
                all.remove();
                idle.connection().close();
            }
        }
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void sleep(long durationMs) throws InterruptedException {
        Thread.sleep(durationMs);
    }

    @Override
    public void close() {
        closeIdle(0);
    }
}
