package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.sentinel.SentinelServer;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.SystemSentinelEnvironment;
import java.nio.file.Path;
import java.util.List;

/** Runs a sentinel in the standalone server. As in Redis, it saves its state in its configuration file. */
final class SentinelRunner extends ServerRunner {
    static final int DEFAULT_PORT = 26_379;

    /** The exit status after {@code SENTINEL SIMULATE-FAILURE}. */
    private static final int SIMULATED_CRASH = 99;

    private final Path file;
    private final List<RedisConfParser.Line> lines;

    private SentinelRunner(
            ServerConfig config, Path directory, Path file, List<RedisConfParser.Line> lines, ServerLog log) {
        super(config, directory, log);
        this.file = file;
        this.lines = lines;
    }

    /**
     * Starts a sentinel, which is serving when this method returns.
     *
     * @param config the parameters, which the sentinel takes over
     * @param directory the working directory, against which scripts and other files are resolved
     * @param lines the {@code sentinel} directives of the file, its includes and the command line
     * @throws RuntimeException if it cannot start; the cause is logged and all resources are released
     */
    static SentinelRunner start(
            ServerConfig config, Path directory, Path file, List<RedisConfParser.Line> lines, ServerLog log) {
        SentinelRunner sentinel = new SentinelRunner(config, directory, file, lines, log);
        sentinel.start();
        return sentinel;
    }

    @Override
    Disk openDisk(int port) {
        return new FileDisk(file.toAbsolutePath().resolveSibling(""), String.valueOf(file.getFileName()));
    }

    @Override
    void createInstance(NodeHost nodeHost, NodePorts ports, Address address) {
        SentinelTrace trace = new SentinelTrace() {
            @Override
            public void onSentinelEvent(String type, String message) {
                log.notice(type + " " + message);
            }

            @Override
            public void onSentinelWarning(String type, String message) {
                log.warning(type + " " + message);
            }

            @Override
            public void onSaveFailed(String logLine) {
                log.warning(logLine);
            }
        };
        SentinelServer server;
        try {
            server = new SentinelServer(
                    ports,
                    config,
                    address,
                    trace,
                    this,
                    new SystemSentinelEnvironment(true, directory.path()),
                    lines.stream().map(RedisConfParser.Line::arguments).toList());
        } catch (IllegalArgumentException e) {
            throw withLocation(e);
        }
        nodeHost.attach(server::endIteration, this::onFailure);
        log.notice("Running mode=sentinel, port=" + address.port() + ".");
        log.notice("Sentinel ID is " + server.stateMachine().id());
        server.start();
    }

    /** Adds the file and line to an error about a directive. Of two equal lines, the later one is the duplicate. */
    private RuntimeException withLocation(IllegalArgumentException error) {
        String message = String.valueOf(error.getMessage());
        for (int i = lines.size() - 1; i >= 0; i--) {
            RedisConfParser.Line line = lines.get(i);
            String prefix = "sentinel " + Bytes.fromByteString(String.join(" ", line.arguments())) + ": ";
            if (message.startsWith(prefix)) {
                return line.error(message.substring(prefix.length()));
            }
        }
        return error;
    }

    @Override
    String failureMessage(Throwable failure) {
        String message = super.failureMessage(failure);
        return message.startsWith("locking ") ? "Another sentinel is already using " + file : message;
    }

    @Override
    public void crash() {
        log.warning("Sentinel CRASH because of SENTINEL simulate-failure");
        exitLater(SIMULATED_CRASH);
    }

    @Override
    boolean onSignal(boolean interrupt) {
        exit();
        return true;
    }

    @Override
    void logExit() {
        log.warning("Sentinel is now ready to exit, bye bye...");
    }

    /** Applies the defaults that differ from those of a data node. */
    static void applyDefaults(ServerConfig config) {
        config.set(ConfigKey.PORT, DEFAULT_PORT);
        config.set(ConfigKey.PROTECTED_MODE, false);
    }
}
