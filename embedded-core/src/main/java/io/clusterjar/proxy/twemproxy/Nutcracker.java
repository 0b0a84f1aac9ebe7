package io.clusterjar.proxy.twemproxy;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.LocalStream;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.Resident;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A twemproxy instance in a deployment: its pools and its statistics port. Runs on the node's thread. */
public final class Nutcracker implements Resident {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final NodePorts ports;
    private final String source;
    private final List<Pool> pools = new ArrayList<>();
    private final Net.Listener statsDoor;
    private final long startedNs;

    /**
     * Binds all listeners.
     *
     * @param source the host name in the statistics
     * @param stats the statistics address; port 0 selects a free port
     * @throws java.io.UncheckedIOException if a port is in use
     */
    public Nutcracker(NodePorts ports, String source, List<PoolConfig> configs, Address stats) {
        this.ports = ports;
        this.source = source;
        startedNs = ports.clock().monotonicNs();
        for (PoolConfig config : configs) {
            pools.add(new Pool(ports, config));
        }
        statsDoor = ports.net().listen(Door.ofClients(stats), this::tell);
    }

    /** Returns the listening address of the first pool. */
    @Override
    public Address address() {
        return pools.get(0).door().address();
    }

    /** Returns the listening address of each pool, in file order. */
    public Map<String, Address> doors() {
        Map<String, Address> doors = new LinkedHashMap<>();
        pools.forEach(pool -> doors.put(pool.config.name, pool.door().address()));
        return doors;
    }

    public Address statsAddress() {
        return statsDoor.address();
    }

    /** Returns the current statistics as JSON. */
    public String stats() {
        long uptimeSeconds = (ports.clock().monotonicNs() - startedNs) / NANOS_PER_SECOND;
        return StatsPage.of(pools, source, uptimeSeconds, ports.clock().nowMs() / 1000);
    }

    private StreamHandler tell(Stream stream) {
        byte[] page = Bytes.utf8(stats());
        stream.write(page, 0, page.length);
        stream.close();
        return new StreamHandler() {
            @Override
            public void onData(Stream from, byte[] bytes, int offset, int length) {}

            @Override
            public void onClose(Stream closed, CloseCause cause) {}
        };
    }

    @Override
    public void start() {
        pools.forEach(Pool::start);
    }

    @Override
    public void endTurn() {}

    @Override
    public void prepareToEnd() {}

    @Override
    public void close() {
        statsDoor.close();
        pools.forEach(Pool::close);
    }

    /** Restores ejected servers. Statistics and client connections are kept. */
    @Override
    public void beginAnew(ServerConfig first) {
        pools.forEach(Pool::beginAnew);
    }

    @Override
    public LocalStream connectLocally() {
        return new LocalStream(address(), pools.get(0)::accept);
    }
}
