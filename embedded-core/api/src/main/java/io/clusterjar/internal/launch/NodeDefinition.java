package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.CommandRename;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.sentinel.SentinelEnvironment;
import io.clusterjar.engine.sentinel.SentinelServer;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.NodeRuntime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a node, from which each of its incarnations is created.
 *
 * @param name identifies the node in faults, files and the timeline; unique in the deployment
 * @param config the initial configuration, copied for each incarnation
 * @param address the client address; port 0 selects a free port, which is kept across restarts
 * @param factory creates the server instance
 */
public record NodeDefinition(Kind kind, String name, ServerConfig config, Address address, InstanceFactory factory) {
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
    public interface InstanceFactory {
        /**
         * Creates the instance.
         *
         * @param config a private copy of the configuration
         * @throws java.io.UncheckedIOException if a port is in use
         */
        ServerInstance create(
                NodePorts ports, ServerConfig config, Address address, InstanceTrace trace, ProcessControl process);
    }

    /** Defines a Redis node on loopback. Index 0 is named {@code node-1}, and port 0 selects a free port. */
    public static NodeDefinition ofRedis(int index, ServerConfig config, int port) {

        InstanceFactory factory = new InstanceFactory() {
            @Override
            public ServerInstance create(
                    NodePorts ports, ServerConfig settings, Address at, InstanceTrace trace, ProcessControl process) {
                return new RedisNode(ports, settings, at, trace, process);
            }
        };
        return new NodeDefinition(Kind.REDIS, nameOf(index), config, new Address(LOOPBACK, port), factory);
    }

    /** Defines a sentinel on loopback. Index 0 is named {@code sentinel-1}, and port 0 selects a free port. */
    public static NodeDefinition ofSentinel(int index, ServerConfig config, int port, SentinelEnvironment environment) {
        return new NodeDefinition(
                Kind.SENTINEL,
                "sentinel-" + (index + 1),
                config,
                new Address(LOOPBACK, port),
                (ports, ownConfig, address, trace, process) ->
                        new SentinelServer(ports, ownConfig, address, trace, process, environment));
    }

    /** Defines a proxy, whose configuration comes from its factory. */
    public static NodeDefinition ofProxy(String name, Address address, InstanceFactory factory) {
        return new NodeDefinition(Kind.PROXY, name, new ServerConfig(), address, factory);
    }

    /** Returns a copy with a different kind and factory. */
    public NodeDefinition withKind(Kind other, InstanceFactory newFactory) {
        return withKind(other, address, newFactory);
    }

    /** Returns a copy with a different kind, address and factory. */
    public NodeDefinition withKind(Kind other, Address newAddress, InstanceFactory newFactory) {
        return new NodeDefinition(other, name, config, newAddress, newFactory);
    }

    /** Returns a copy whose own address is the first of {@code bind}, or loopback for a wildcard. */
    public NodeDefinition atBindAddress() {
        return new NodeDefinition(
                kind, name, config, new Address(ClientListeners.ownHost(config), address.port()), factory);
    }

    /**
     * Returns the announced host if it is one of the machine's and {@code bind} covers it, or else null. Outside a
     * cluster, it also returns null if no client could use that host.
     */
    @Nullable
    String announcedLocalHost() {
        String host = config.text(config.announcedHostKey());
        boolean isUsable = config.flag(ConfigKey.CLUSTER_ENABLED) || !isProtectedAt(host);
        return isUsable && config.localHosts().contains(host) && ClientListeners.isBoundTo(config, address, host)
                ? host
                : null;
    }

    /** Returns true if protected mode refuses the clients that connect to this host of the machine. */
    public boolean isProtectedAt(String host) {
        return config.localHosts().contains(host)
                && !new Address(config.localHosts().covering(host).getFirst(), 0).isLoopback()
                && config.flag(ConfigKey.PROTECTED_MODE)
                && DefaultUser.isNoPass(config);
    }

    /** Returns a copy that listens on the runtime's host instead of the default loopback address and the wildcard. */
    NodeDefinition onDefaultHost(NodeRuntime runtime) {
        String host = runtime.defaultHost();
        if (host.equals(LOOPBACK) || !address.connectable().host().equals(LOOPBACK)) {
            return this;
        }
        ServerConfig moved = config.copy();
        moved.set(
                ConfigKey.BIND,
                Stream.of(config.text(ConfigKey.BIND).split(" "))
                        .map(each -> List.of(LOOPBACK, "0.0.0.0", "*").contains(each) ? host : each)
                        .collect(Collectors.joining(" ")));
        return new NodeDefinition(kind, name, moved, new Address(host, address.port()), factory);
    }

    NodeDefinition with(ServerConfig other) {
        return new NodeDefinition(kind, name, other, address, factory);
    }

    static String nameOf(int index) {
        return "node-" + (index + 1);
    }

    /** Compares everything except the factory. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeDefinition that
                && kind == that.kind
                && name.equals(that.name)
                && config.hasSameValues(that.config)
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

    /** Returns the name under which clients call a command, or the original name if the command is disabled. */
    public byte[] clientNameOf(String command) {
        String name = CommandRename.nameOf(command, config().commandRenames());
        return Bytes.latin1(name.isEmpty() ? command : name);
    }
}
