package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A server of a predixy pool, with its connections and statistics. */
final class PoolServer {
    enum Role {
        UNKNOWN,
        MASTER,
        SLAVE,
        SENTINEL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    final Address address;
    /** True if the server is listed in the configuration file. */
    final boolean isStatic;

    final String password;
    /** The data centre, or an empty string. */
    final String center;

    private final ServerPool pool;
    private final @Nullable PoolConnection[] shared;
    /** Idle dedicated connections. */
    private final List<PoolConnection> idle = new ArrayList<>();

    Role role = Role.UNKNOWN;

    @Nullable
    ServerGroup group;
    /** The cluster node ID. */
    String id = "";

    String masterId = "";
    boolean online = true;
    private boolean failing;
    /** The failed connections since the start or the last reset. A recovery does not clear the count. */
    private int failures;

    private Timers.@Nullable Timer probe;
    private boolean closed;

    final List<PredixyLatencies> latencies;
    /** Pending requests on shared connections. */
    int pending;

    int connections;
    long connects;
    long requests;
    long responses;
    long sentBytes;
    long receivedBytes;

    PoolServer(ServerPool pool, Address address, boolean isStatic, String password) {
        this.pool = pool;
        this.address = address;
        this.isStatic = isStatic;
        this.password = password;
        center = pool.config.centers == null ? "" : pool.config.centers.of(address.toString());
        shared = new PoolConnection[pool.config.servers.databases];
        latencies = pool.config.monitors.stream().map(PredixyLatencies::new).toList();
    }

    boolean isFailing() {
        return failing;
    }

    /** Returns a hash of the server's place in the topology and its health. Failed probes do not change it. */
    int stateHash() {
        return Objects.hash(address, role.ordinal(), masterId, online, failing ? -1 : failures);
    }

    /** Returns the shared connection for a database, or null while the server is failing. */
    @Nullable
    PoolConnection sharedConnection(int database) {
        PoolConnection connection = shared[database];
        if (connection == null || connection.isClosed()) {
            if (connection != null && failing) {
                return null;
            }
            connection = connect(database, false);
            shared[database] = connection;
        }
        return failing ? null : connection;
    }

    /** Returns a dedicated connection, or null while the server is failing. */
    @Nullable
    PoolConnection acquire(int database) {
        if (failing) {
            return null;
        }
        for (PoolConnection connection : idle) {
            if (connection.database == database) {
                idle.remove(connection);
                return connection;
            }
        }
        return connect(database, true);
    }

    void release(PoolConnection connection) {
        if (!connection.isClosed()) {
            idle.add(connection);
        }
    }

    private PoolConnection connect(int database, boolean isPrivate) {
        connections++;
        connects++;
        return new PoolConnection(pool, this, database, isPrivate);
    }

    /** Handles a closed connection. {@code serverFault} counts it towards the failure limit. */
    void onConnectionClosed(PoolConnection connection, boolean serverFault) {
        connections--;
        idle.remove(connection);
        if (serverFault && ++failures % pool.config.servers.serverFailureLimit == 0) {
            failing = true;
            scheduleProbe();
        }
    }

    private void scheduleProbe() {
        if (probe == null && !closed) {
            long delayMs = Math.max(1, pool.config.servers.serverRetryTimeoutUs / 1000);
            probe = pool.ports.timers().heartbeat().after(delayMs, () -> {
                probe = null;
                if (failing) {
                    PoolConnection connection = shared[0];
                    if (connection == null || connection.isClosed()) {
                        shared[0] = connect(0, false); // a new connection sends a PING
                    } else if (connection.isIdle()) {
                        connection.ping();
                    }
                    scheduleProbe();
                }
            });
        }
    }

    /**
     * Clears the failure state and aborts all connections except those dedicated to a client. Otherwise a late close
     * would count as a failure, or a connection would wait for TCP to retransmit black-holed data.
     */
    void reset() {
        failing = false;
        failures = 0;
        List<PoolConnection> previous = new ArrayList<>(idle);
        for (PoolConnection connection : shared) {
            if (connection != null) {
                previous.add(connection);
            }
        }
        previous.forEach(PoolConnection::abort);
    }

    void markAlive() {
        failing = false;
    }

    void resetStats() {
        requests = 0;
        responses = 0;
        sentBytes = 0;
        receivedBytes = 0;
        connects = 0;
        latencies.forEach(PredixyLatencies::reset);
    }

    void close() {
        closed = true;
        Timers.cancel(probe);
        probe = null;
        for (PoolConnection connection : shared) {
            if (connection != null) {
                connection.close();
            }
        }
        idle.forEach(PoolConnection::close);
        idle.clear();
    }

    @Override
    public String toString() {
        return address + " " + role;
    }
}
