package io.clusterjar.server;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ConfigSource;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.RealSurroundings;
import io.clusterjar.net.Address;
import io.clusterjar.node.NodePorts;
import io.clusterjar.persistence.Disk;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.real.FileDisk;
import io.clusterjar.sentinel.SentinelServer;
import io.clusterjar.sentinel.brain.SentinelTrace;
import java.nio.file.Path;
import java.util.List;

/** Runs a sentinel in the standalone server. As in Redis, it saves its state in its configuration file. */
final class SentinelProcess extends LoneServer {
    static final int PORT = 26_379;

    /** The exit status after {@code SENTINEL SIMULATE-FAILURE}. */
    private static final int SIMULATED_CRASH = 99;

    private final Path file;
    private final List<Directives.Line> lines;

    private SentinelProcess(
            ServerConfig config, Path directory, Path file, List<Directives.Line> lines, ServerLog log) {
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
    static SentinelProcess start(
            ServerConfig config, Path directory, Path file, List<Directives.Line> lines, ServerLog log) {
        SentinelProcess sentinel = new SentinelProcess(config, directory, file, lines, log);
        sentinel.start();
        return sentinel;
    }

    @Override
    Disk openDisk(int port) {
        return new FileDisk(file.toAbsolutePath().resolveSibling(""), String.valueOf(file.getFileName()));
    }

    @Override
    void settle(NodeHost home, NodePorts ports, Address address) {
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
            public void onNotSaved(String logLine) {
                log.warning(logLine);
            }
        };
        SentinelServer living;
        try {
            living = new SentinelServer(
                    ports,
                    config,
                    address,
                    trace,
                    this,
                    new RealSurroundings(true, directory.path()),
                    lines.stream().map(Directives.Line::arguments).toList());
        } catch (IllegalArgumentException e) {
            throw located(e);
        }
        home.attach(living::endTurn, this::failed);
        log.notice("Running mode=sentinel, port=" + address.port() + ".");
        log.notice("Sentinel ID is " + living.brain().id());
        living.start();
    }

    /** Adds the file and line to an error about a directive. Of two equal lines, the later one is the duplicate. */
    private RuntimeException located(IllegalArgumentException refusal) {
        String message = String.valueOf(refusal.getMessage());
        for (int i = lines.size() - 1; i >= 0; i--) {
            Directives.Line line = lines.get(i);
            String prefix = "sentinel " + ConfigSource.readable(String.join(" ", line.arguments())) + ": ";
            if (message.startsWith(prefix)) {
                return line.error(message.substring(prefix.length()));
            }
        }
        return refusal;
    }

    @Override
    String reason(Throwable failure) {
        String message = super.reason(failure);
        return message.startsWith("locking ") ? "Another sentinel is already using " + file : message;
    }

    @Override
    public void crash() {
        log.warning("Sentinel CRASH because of SENTINEL simulate-failure");
        endLater(SIMULATED_CRASH);
    }

    @Override
    boolean onSignal(boolean interrupt) {
        exit();
        return true;
    }

    @Override
    void sayGoodbye() {
        log.warning("Sentinel is now ready to exit, bye bye...");
    }

    /** Applies the defaults that differ from those of a data node. */
    static void preset(ServerConfig config) {
        config.set(ConfigKey.PORT, PORT);
        config.set(ConfigKey.PROTECTED_MODE, false);
    }
}
