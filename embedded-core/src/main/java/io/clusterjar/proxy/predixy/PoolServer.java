package io.clusterjar.proxy.predixy;

import io.clusterjar.net.Address;
import io.clusterjar.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
    private final @Nullable Line[] shared;
    /** Idle dedicated connections. */
    private final List<Line> spare = new ArrayList<>();

    Role role = Role.UNKNOWN;

    @Nullable
    ServerGroup group;
    /** The cluster node ID. */
    String id = "";

    String masterId = "";
    boolean online = true;
    private boolean failing;
    private int failures;
    private Timers.@Nullable Timer probe;
    private boolean closed;

    final List<Latencies> latencies;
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
        shared = new Line[pool.config.servers.databases];
        latencies = pool.config.monitors.stream().map(Latencies::new).toList();
    }

    boolean isFailing() {
        return failing;
    }

    /** Returns the shared connection for a database, or null while the server is failing. */
    @Nullable
    Line share(int database) {
        Line line = shared[database];
        if (line == null || line.hasEnded()) {
            if (line != null && failing) {
                return null;
            }
            line = connect(database, false);
            shared[database] = line;
        }
        return failing ? null : line;
    }

    /** Returns a dedicated connection, or null while the server is failing. */
    @Nullable
    Line reserve(int database) {
        if (failing) {
            return null;
        }
        for (Line line : spare) {
            if (line.database == database) {
                spare.remove(line);
                return line;
            }
        }
        return connect(database, true);
    }

    void giveBack(Line line) {
        if (!line.hasEnded()) {
            spare.add(line);
        }
    }

    private Line connect(int database, boolean isPrivate) {
        connections++;
        connects++;
        return new Line(pool, this, database, isPrivate);
    }

    /** Handles a closed connection. {@code serverFault} counts it towards the failure limit. */
    void ended(Line line, boolean fault) {
        connections--;
        spare.remove(line);
        if (fault && ++failures % pool.config.servers.serverFailureLimit == 0) {
            failing = true;
            probeLater();
        }
    }

    private void probeLater() {
        if (probe == null && !closed) {
            long delayMs = Math.max(1, pool.config.servers.serverRetryTimeoutUs / 1000);
            probe = pool.ports.timers().after(delayMs, () -> {
                probe = null;
                if (failing) {
                    Line line = shared[0];
                    if (line == null || line.hasEnded()) {
                        shared[0] = connect(0, false); // a successful handshake clears the failure
                    }
                    probeLater();
                }
            });
        }
    }

    /**
     * Clears the failure state and aborts all connections except those dedicated to a client. Otherwise a late close
     * would count as a failure, or a connection would wait for TCP to retransmit black-holed data.
     */
    void beginAnew() {
        alive();
        List<Line> former = new ArrayList<>(spare);
        for (Line line : shared) {
            if (line != null) {
                former.add(line);
            }
        }
        former.forEach(Line::abort);
    }

    void alive() {
        failing = false;
        failures = 0;
    }

    void resetStats() {
        requests = 0;
        responses = 0;
        sentBytes = 0;
        receivedBytes = 0;
        connects = 0;
        latencies.forEach(Latencies::reset);
    }

    void close() {
        closed = true;
        if (probe != null) {
            probe.cancel();
            probe = null;
        }
        for (Line line : shared) {
            if (line != null) {
                line.close();
            }
        }
        spare.forEach(Line::close);
        spare.clear();
    }

    @Override
    public String toString() {
        return address + " " + role;
    }
}
