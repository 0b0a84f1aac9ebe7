package io.clusterjar.launch;

import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.RedisNode;
import io.clusterjar.node.Resident;
import io.clusterjar.sentinel.SentinelServer;
import io.clusterjar.sentinel.Surroundings;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a node, from which each of its incarnations is created.
 *
 * @param name identifies the node in faults, files and the timeline; unique in the deployment
 * @param config the initial configuration, copied for each incarnation
 * @param address the client address; port 0 selects a free port, which is kept across restarts
 * @param maker creates the server instance
 */
public record Place(Kind kind, String name, ServerConfig config, Address address, Maker maker) {
    private static final String LOOPBACK = "127.0.0.1";

    /** The type of server. */
    public enum Kind {
        /** An embedded Redis node. */
        REDIS,
        /** A {@code redis-server} process that the deployment manages. */
        PROCESS,
        /** A server that the deployment does not manage. */
        EXTERNAL,
        SENTINEL,
        PROXY,
        /** Any other server, which the test API does not expose. */
        OTHER
    }

    /** Creates a server instance that listens but has not started. */
    @FunctionalInterface
    public interface Maker {
        /**
         * Creates the instance.
         *
         * @param config a private copy of the configuration
         * @throws java.io.UncheckedIOException if a port is in use
         */
        Resident make(NodePorts ports, ServerConfig config, Address address, ResidentTrace trace, NodeLife life);
    }

    /** Defines a Redis node on loopback. Index 0 is named {@code node-1}, and port 0 selects a free port. */
    public static Place ofRedis(int index, ServerConfig config, int port) {
        return new Place(Kind.REDIS, nameOf(index), config, new Address(LOOPBACK, port), RedisNode::new);
    }

    /** Defines a sentinel on loopback. Index 0 is named {@code sentinel-1}, and port 0 selects a free port. */
    public static Place ofSentinel(int index, ServerConfig config, int port, Surroundings surroundings) {
        return new Place(
                Kind.SENTINEL,
                "sentinel-" + (index + 1),
                config,
                new Address(LOOPBACK, port),
                (ports, own, address, trace, life) ->
                        new SentinelServer(ports, own, address, trace, life, surroundings));
    }

    /** Defines a proxy, whose configuration comes from its factory. */
    public static Place ofProxy(String name, Address address, Maker maker) {
        return new Place(Kind.PROXY, name, new ServerConfig(), address, maker);
    }

    Place onFreePort() {
        return new Place(kind, name, config, address.withPort(0), maker);
    }

    /** Returns a copy with a different kind and factory. */
    public Place of(Kind other, Maker itsMaker) {
        return of(other, address, itsMaker);
    }

    /** Returns a copy with a different kind, address and factory. */
    public Place of(Kind other, Address there, Maker itsMaker) {
        return new Place(other, name, config, there, itsMaker);
    }

    Place with(ServerConfig other) {
        return new Place(kind, name, other, address, maker);
    }

    static String nameOf(int index) {
        return "node-" + (index + 1);
    }

    /** Compares everything except the factory. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Place that
                && kind == that.kind
                && name.equals(that.name)
                && config.hasValuesOf(that.config)
                && address.equals(that.address);
    }

    @Override
    public int hashCode() {
        return name.hashCode() * 31 + address.hashCode();
    }

    @Override
    public String toString() {
        return name + " at " + address;
    }
}
