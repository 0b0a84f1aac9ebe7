package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A twemproxy instance in a deployment: its pools and its statistics port. Runs on the node's thread. */
public final class TwemproxyServer implements ServerInstance {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final NodePorts ports;
    private final String source;
    private final List<TwemproxyPool> pools = new ArrayList<>();
    private final Net.Binding statsListener;
    private final long startedNs;

    /**
     * Binds all listeners.
     *
     * @param source the host name in the statistics
     * @param stats the statistics address; port 0 selects a free port
     * @throws java.io.UncheckedIOException if a port is in use
     */
    public TwemproxyServer(NodePorts ports, String source, List<PoolConfig> configs, Address stats) {
        this.ports = ports;
        this.source = source;
        startedNs = ports.clock().monotonicNs();
        for (PoolConfig config : configs) {
            pools.add(new TwemproxyPool(ports, config));
        }
        statsListener = ports.net().listen(Listener.ofClients(stats), this::serveStats);
        ports.timers().allowSkipping(new WithoutHeartbeats());
    }

    /**
     * twemproxy polls for nothing: reply timeouts are ordinary timers, and an ejection ends on the next request. A wait
     * for a server is played, because a skip would postpone the TCP connect timeout.
     */
    private final class WithoutHeartbeats implements Skippable {
        @Override
        public long idleForMs() {
            boolean waiting =
                    pools.stream().flatMap(pool -> pool.servers.stream()).anyMatch(Backend::isAwaited);
            return waiting ? NOT_NOW : NO_DEADLINE;
        }

        @Override
        public long settlingMs() {
            return 0;
        }

        @Override
        public long stateVersion() {
            return 0;
        }
    }

    /** Returns the listening address of the first pool. */
    @Override
    public Address address() {
        return pools.getFirst().listener().address();
    }

    /** Returns the listening address of each pool, in file order. */
    public Map<String, Address> poolAddresses() {
        Map<String, Address> addresses = new LinkedHashMap<>();
        pools.forEach(pool -> addresses.put(pool.config.name, pool.listener().address()));
        return addresses;
    }

    public Address statsAddress() {
        return statsListener.address();
    }

    /** Returns the current statistics as JSON. */
    public String stats() {
        long uptimeSeconds = (ports.clock().monotonicNs() - startedNs) / NANOS_PER_SECOND;
        return TwemproxyStats.of(pools, source, uptimeSeconds, ports.clock().nowMs() / 1000);
    }

    private StreamHandler serveStats(Stream stream) {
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
        pools.forEach(TwemproxyPool::start);
    }

    @Override
    public void endIteration() {}

    @Override
    public void prepareShutdown() {}

    @Override
    public void close() {
        statsListener.close();
        pools.forEach(TwemproxyPool::close);
    }

    /** Restores ejected servers. Statistics and client connections are kept. */
    @Override
    public void reset(ServerConfig initialConfig) {
        pools.forEach(TwemproxyPool::reset);
    }

    @Override
    public InProcessStream connectLocally() {
        return new InProcessStream(address(), pools.getFirst()::accept);
    }
}
