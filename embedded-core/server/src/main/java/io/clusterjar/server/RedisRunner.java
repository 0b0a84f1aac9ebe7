package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.NodeHost;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a Redis data node in the standalone server. */
final class RedisRunner extends ServerRunner {
    private @Nullable RedisNode node;
    private volatile boolean loaded;

    private RedisRunner(ServerConfig config, Path directory, ServerLog log) {
        super(config, directory, log);
    }

    /**
     * Starts a node. It accepts connections when this method returns, and serves them after {@link #load}.
     *
     * @param config the parameters, which the node takes over
     * @param directory the data directory, which other nodes may share
     * @throws RuntimeException if it cannot start; the cause is logged and all resources are released
     */
    static RedisRunner start(ServerConfig config, Path directory, ServerLog log) {
        RedisRunner server = new RedisRunner(config, directory, log);
        server.start();
        return server;
    }

    @Override
    Disk openDisk(int port) {
        MovableDisk disk = new MovableDisk(directory.path(), lockName(port));
        config.onChange(ConfigKey.DIR, () -> changeDirectory(disk));
        return disk;
    }

    /** Returns the lock name that distinguishes this server from others in the same directory. */
    private String lockName(int port) {
        if (isInCluster()) {
            return config.text(ConfigKey.CLUSTER_CONFIG_FILE);
        }
        return ClientListeners.listensOnTcp(config)
                ? "port-" + port
                : "socket-"
                        + Integer.toHexString(config.path(ConfigKey.UNIXSOCKET).hashCode());
    }

    /** Applies {@code CONFIG SET dir}. A relative {@code logfile} moves too, because Redis opens it for each line. */
    private void changeDirectory(MovableDisk disk) {
        Path target = Path.of(config.text(ConfigKey.DIR));
        try {
            disk.moveTo(target);
        } catch (UncheckedIOException e) {
            throw new InvalidConfigException(Disk.reason(e));
        }
        directory.changeTo(target);
        String logFile = config.text(ConfigKey.LOGFILE);
        if (!logFile.isEmpty()) {
            log.writeTo(target.resolve(logFile));
        }
    }

    private boolean isInCluster() {
        return config.flag(ConfigKey.CLUSTER_ENABLED);
    }

    @Override
    void createInstance(NodeHost nodeHost, NodePorts ports, Address address) {
        boolean cluster = isInCluster();
        boolean hasNodesFile = cluster && ports.disk().read(config.text(ConfigKey.CLUSTER_CONFIG_FILE)) != null;
        RedisNode redisNode = new RedisNode(ports, config, address, new ServerTrace(log, this::updateRole), this);
        node = redisNode;
        updateRole();
        nodeHost.attach(
                () -> {
                    redisNode.endIteration();
                    if (loaded) {
                        updateRole();
                    }
                },
                this::onFailure);
        log.notice("Running mode=" + (cluster ? "cluster" : "standalone") + ", port=" + address.port() + ".");
        if (cluster) {
            log.notice((hasNodesFile ? "Node configuration loaded, I'm " : "No cluster configuration found, I'm ")
                    + redisNode.view().id());
        }
        log.notice("Server initialized");
        String master = config.text(ConfigKey.REPLICAOF);
        if (!master.isEmpty()) {
            List<String> hostAndPort = List.of(master.split(" "));
            redisNode.replicateFrom(new Address(hostAndPort.get(0), Integer.parseInt(hostAndPort.get(1))));
            log.setRole('S');
        }
    }

    private void updateRole() {
        RedisNode redisNode = node;
        if (redisNode != null) {
            log.setRole(redisNode.view().isMaster() ? 'M' : 'S');
        }
    }

    @Override
    boolean loadStep() {
        RedisNode redisNode = Objects.requireNonNull(node);
        if (!redisNode.load()) {
            return false;
        }
        redisNode.start();
        loaded = true;
        if (ClientListeners.listensOnTcp(config)) {
            log.notice("Ready to accept connections " + (config.integer(ConfigKey.PORT) == 0 ? "tls" : "tcp"));
        }
        if (!config.text(ConfigKey.UNIXSOCKET).isEmpty()) {
            log.notice("Ready to accept connections unix");
        }
        return true;
    }

    @Override
    long loadDelayMs() {
        return Objects.requireNonNull(node).loadDelayMs();
    }

    @Override
    boolean isLoading() {
        return !loaded;
    }

    @Override
    String failureMessage(Throwable failure) {
        String message = super.failureMessage(failure);
        if (!message.startsWith("locking ")) {
            return message;
        }
        return isInCluster()
                ? "Sorry, the cluster configuration file " + config.text(ConfigKey.CLUSTER_CONFIG_FILE)
                        + " is already used by a different Redis Cluster node. Please make sure that different nodes"
                        + " use different cluster configuration files."
                : "Address already in use: another server with this port or socket is running in " + directory.path();
    }

    @Override
    boolean onSignal(boolean interrupt) {
        return Objects.requireNonNull(node).onSignal(interrupt);
    }

    @Override
    void logExit() {
        log.warning("Redis is now ready to exit, bye bye...");
    }
}
