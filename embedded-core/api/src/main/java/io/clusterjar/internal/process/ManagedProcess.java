package io.clusterjar.internal.process;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigRewriter;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.node.ProcessExit;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops and queries a {@code redis-server} process on private ports. Queries bypass the deployment's network.
 */
final class ManagedProcess {
    private static final long START_TIMEOUT_NS = 10_000_000_000L;
    private static final int ATTEMPTS = 5;
    private static final int STOP_TIMEOUT_S = 30;
    private static final int REPLY_TIMEOUT_MS = 10_000;
    /** A server closes its sockets shortly before its exit becomes visible. */
    private static final int EXIT_TIMEOUT_MS = 2000;

    private static final String LOG_FILE = "redis.log";
    /** A literal, because the JVM's loopback address is ::1 under {@code java.net.preferIPv6Addresses}. */
    private static final String HOST = "127.0.0.1";

    private final ProcessServers processes;
    private final ServerConfig config;
    private final Disk disk;
    private final Path directory;
    private final boolean cluster;

    private @Nullable GuardedProcess process;
    private int clientPort;
    private int busPort;
    private @Nullable ServerController controller;
    /** True while the process is suspended by SIGSTOP. */
    private boolean suspended;

    private ServerController.Settings initialSettings = ServerController.Settings.NONE;

    private ServerReport report = ServerReport.NONE;

    /** Supplies additional configuration lines for a server on the given ports. */
    @FunctionalInterface
    interface Parameters {
        List<String> lines(int clientPort, int busPort);
    }

    ManagedProcess(ProcessServers processes, ServerConfig config, Disk disk) {
        this.processes = processes;
        this.config = config;
        this.disk = disk;
        directory = Path.of(disk.path());
        cluster = config.flag(ConfigKey.CLUSTER_ENABLED);
    }

    int clientPort() {
        return clientPort;
    }

    int busPort() {
        return busPort;
    }

    // ---- lifecycle

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    int exitCode() {
        return process == null ? 0 : process.exitCode();
    }

    /** Returns how the process has ended by itself, or null if it is running or was stopped. */
    @Nullable
    ProcessExit exit() {
        return process == null || process.isAlive()
                ? null
                : new ProcessExit(process.exitCode(), ServerLog.end(directory.resolve(LOG_FILE)));
    }

    void wipe() {
        disk.list(config.aofPrefix()).forEach(disk::delete);
    }

    /**
     * Starts the process and waits until it responds.
     *
     * @throws UncheckedIOException if it does not; the message includes the end of its log
     */
    void start(Parameters extra) {
        try {
            for (int attempt = 1; !tryStart(extra); attempt++) {
                if (attempt == ATTEMPTS) {
                    throw new IOException(processes.binary() + " failed to start: " + logTail());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        initialSettings = controller().settings();
    }

    /** Returns false if one of the ports was in use. */
    @SuppressWarnings("AddressSelection") // a literal has exactly one address
    private boolean tryStart(Parameters extra) throws IOException {
        InetAddress host = InetAddress.getByName(HOST);
        try (ServerSocket clients = new ServerSocket(0, 1, host);
                ServerSocket peers = new ServerSocket(0, 1, host)) {
            clientPort = clients.getLocalPort();
            busPort = peers.getLocalPort();
        }
        Path file = directory.resolve("redis.conf");
        Files.write(file, Bytes.latin1(parameters(extra)));
        GuardedProcess started = GuardedProcess.start(
                directory, LOG_FILE, List.of(processes.binary().toString(), file.toString()));
        process = started;
        Address at = new Address(HOST, clientPort);
        ServerController newController = new ServerController(
                at, processes.controlUser().credentials(config, disk), cluster, processes::traffic);
        controller = newController;
        long deadlineNs = System.nanoTime() + START_TIMEOUT_NS;
        while (true) {
            try {
                newController.open();
                if (newController.isProcess(started.pid())) {
                    return true;
                }
                throw new IOException("Port " + clientPort + " is in use by another server");
            } catch (IOException notReady) {
                if (!started.isAlive()) {
                    if (logTail().contains("in use")) {
                        newController.close();
                        return false;
                    }
                    throw new IOException(processes.binary() + " failed to start: " + logTail(), notReady);
                }
                if (System.nanoTime() > deadlineNs) {
                    started.kill();
                    throw new IOException(
                            processes.binary() + " did not respond after its start: " + logTail(), notReady);
                }
                started.awaitExit(1, TimeUnit.MILLISECONDS); // a short delay before the next attempt
            }
        }
    }

    private String parameters(Parameters extra) {
        List<String> users = processes
                .controlUser()
                .addTo(config.users().stream().map(user -> "user " + user).toList());
        List<String> lines = new ArrayList<>(List.of(
                "port " + clientPort,
                "bind " + HOST,
                "protected-mode no",
                "dir \"" + Bytes.toByteString(directory.toString()).replaceAll("[\\\\\"]", "\\\\$0") + "\"",
                "logfile \"\"",
                "daemonize no"));
        lines.addAll(extra.lines(clientPort, busPort));
        lines.addAll(config.imported().passed());
        return ConfigRewriter.rewrite(config, "", users) + String.join("\n", lines) + "\n";
    }

    private String logTail() {
        return String.join("\n", ServerLog.end(directory.resolve(LOG_FILE)));
    }

    /** Shuts the process down cleanly if possible, and waits for it to exit. */
    void stop() {
        GuardedProcess current = process;
        if (current != null && current.isAlive() && !suspended && prepareShutdown()) {
            current.signal("TERM");
            current.awaitExit(STOP_TIMEOUT_S, TimeUnit.SECONDS);
        }
        kill();
    }

    /**
     * Prepares for a shutdown. Returns false if the server is unresponsive, as in an endless script or sleep. A server
     * that merely denies {@code CONFIG SET} can still shut down cleanly.
     */
    private boolean prepareShutdown() {
        try {
            call("CONFIG", "SET", "shutdown-timeout", "0"); // replicas cannot catch up while this thread blocks
            return true;
        } catch (UncheckedIOException e) {
            return e.getCause() instanceof SocketConnection.ErrorReplyException
                    && !String.valueOf(e.getMessage()).contains(" BUSY ");
        }
    }

    /** Kills the process and waits for it to exit. */
    void kill() {
        if (controller != null) {
            controller.close();
        }
        GuardedProcess current = process;
        process = null;
        if (current != null) {
            current.kill();
        }
    }

    /** Suspends or resumes the process. */
    void setSuspended(boolean suspend) {
        GuardedProcess current = process;
        if (current != null && suspend != suspended) {
            report(); // cache the last state before suspension
            suspended = suspend;
            current.signal(suspend ? "STOP" : "CONT");
        }
    }

    // ---- commands and queries

    private ServerController controller() {
        if (controller == null) {
            throw new IllegalStateException(processes.binary() + " was not started");
        }
        return controller;
    }

    /** Returns true if the ACL users are unchanged since the start. Returns false if they cannot be read. */
    boolean hasInitialUsers() {
        try {
            return controller().users().equals(initialSettings.users());
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    /** Returns the error with which the server rejects a replica that has this configuration, or null. */
    @Nullable
    String replicaRejection(ServerConfig login) {
        String user = login.decodedText(ConfigKey.MASTERUSER);
        String password = login.decodedText(ConfigKey.MASTERAUTH);
        try (SocketConnection replica =
                ServerController.connect(new Address(HOST, clientPort), List.of(), REPLY_TIMEOUT_MS)) {
            if (password.isEmpty()) {
                Reply reply = replica.call("PING");
                if (reply.isError("NOAUTH")) {
                    return reply.text();
                }
            } else {
                replica.require(
                        user.isEmpty() ? new String[] {"AUTH", password} : new String[] {"AUTH", user, password});
            }
        } catch (SocketConnection.ErrorReplyException e) {
            return e.getMessage();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String name = password.isEmpty() || user.isEmpty() ? "default" : user;
        Object psync = call("ACL", "DRYRUN", name, "PSYNC", "?", "-1");
        boolean canSync = "OK".equals(psync) || "OK".equals(call("ACL", "DRYRUN", name, "SYNC"));
        return canSync ? null : "NOPERM " + psync;
    }

    /** Deletes the data and restores the initial parameters. */
    void reset() {
        call("CLIENT", "UNPAUSE"); // a pause would block FLUSHALL
        controller().flush();
        controller().restoreParameters(initialSettings);
    }

    /** Sends {@code FLUSHALL}, even if some of the required replicas are not online yet. */
    void flushKeys() {
        controller().writeWithoutReplicas("FLUSHALL");
    }

    /** Sends a command and returns the decoded reply. An error reply is thrown. */
    @Nullable
    Object call(String... args) {
        try {
            return controller().call(args);
        } catch (UncheckedIOException e) {
            ProcessExit exit = e.getCause() instanceof SocketConnection.ErrorReplyException ? null : awaitExit();
            throw exit == null ? e : new UncheckedIOException(processes.binary() + " " + exit, e.getCause());
        }
    }

    /** Opens a connection that the caller must close. */
    SocketConnection connect() {
        return controller().connect();
    }

    /** Executes an in-process call and returns the RESP reply. */
    byte[] execute(Args args) {
        try {
            return controller().execute(args);
        } catch (IllegalStateException e) {
            ProcessExit exit = e.getCause() instanceof IOException ? awaitExit() : null;
            throw exit == null ? e : new IllegalStateException(e.getMessage() + ". The server " + exit, e);
        }
    }

    /** Returns the exit that explains a broken connection, or null if the process keeps running. */
    private @Nullable ProcessExit awaitExit() {
        return process != null && process.awaitExit(EXIT_TIMEOUT_MS, TimeUnit.MILLISECONDS) ? exit() : null;
    }

    /** Returns the current state, or the last known state if the server does not respond. */
    ServerReport report() {
        if (!suspended && process != null && controller != null) {
            report = controller.report();
        }
        return report;
    }

    GoodReplicas goodReplicas() {
        return suspended || process == null || controller == null
                ? GoodReplicas.NOT_REQUIRED
                : controller.goodReplicas();
    }
}
