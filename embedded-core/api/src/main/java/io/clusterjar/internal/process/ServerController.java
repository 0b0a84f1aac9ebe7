package io.clusterjar.internal.process;

import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries and configures a {@code redis-server} over a control connection that bypasses the deployment's network. */
final class ServerController {
    /** Lifetime of a cached report if there has been no traffic. */
    private static final long CACHE_TTL_NS = 5_000_000;
    /** Reply timeout, long enough for a busy machine. */
    private static final int TIMEOUT_MS = 10_000;
    /**
     * Timeout for state queries. After it, the server is assumed to be busy or suspended and is not queried for a
     * while.
     */
    private static final int REPORT_TIMEOUT_MS = 250;

    private static final long BACKOFF_NS = 500_000_000;
    private static final String MIN_REPLICAS = "min-replicas-to-write";

    private static final List<String[]> STANDALONE_QUERIES = List.of(
            new String[] {"INFO", "server"}, new String[] {"INFO", "replication"}, new String[] {"INFO", "keyspace"});
    private static final List<String[]> CLUSTER_QUERIES = Stream.concat(
                    STANDALONE_QUERIES.stream(),
                    Stream.of(new String[] {"CLUSTER", "INFO"}, new String[] {"CLUSTER", "NODES"}))
            .toList();

    private final Address server;
    private final List<String> credentials;
    private final boolean cluster;
    private final LongSupplier traffic;

    private @Nullable SocketConnection connection;
    private boolean closed;
    /** True if the last state query could not connect. */
    private boolean unreachable;

    private ServerReport report = ServerReport.NONE;
    private long reportedNs;
    private long reportedTraffic = -1;
    private long backoffUntilNs = Long.MIN_VALUE;

    /**
     * Creates a controller without connecting.
     *
     * @param credentials the arguments of {@code AUTH}, or none
     * @param traffic a counter that changes whenever the server's state may have changed
     */
    ServerController(Address server, List<String> credentials, boolean cluster, LongSupplier traffic) {
        this.server = server;
        this.credentials = credentials;
        this.cluster = cluster;
        this.traffic = traffic;
    }

    /** Returns the arguments of {@code AUTH} for the default user. They are empty without {@code requirepass}. */
    static List<String> defaultCredentials(ServerConfig config) {
        return config.password().isEmpty() ? List.of() : List.of(config.password());
    }

    /** Connects and authenticates. */
    void open() throws IOException {
        connection(TIMEOUT_MS);
    }

    /** Returns true if the server has this PID, and is not another one that bound the port first. */
    boolean isProcess(long pid) throws IOException {
        String info =
                call(TIMEOUT_MS, channel -> channel.require("INFO", "server").text());
        return info.contains("process_id:" + pid + "\r");
    }

    /** Closes the connection permanently. {@link #report} keeps returning the last state. */
    void close() {
        closed = true;
        disconnect();
    }

    /** Sends a command and returns the decoded reply. An error reply is thrown. */
    @Nullable
    Object call(String... args) {
        try {
            return toJava(call(TIMEOUT_MS, channel -> channel.require(args)));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Executes an in-process call and returns the RESP reply.
     *
     * @throws IllegalStateException if the server does not reply
     */
    byte[] execute(Args args) {
        ControlRequest request = new ControlRequest(args);
        try {
            if (connection != null) { // the server may have closed the connection
                var _ = call(TIMEOUT_MS, channel -> channel.call("PING"));
            }
            return request.send(connection(TIMEOUT_MS));
        } catch (IOException e) {
            disconnect(); // no retry: the command may have been executed
            throw new IllegalStateException(server + " did not reply: " + e.getMessage(), e);
        } finally {
            if (request.changesConnection()) {
                disconnect();
            }
        }
    }

    @FunctionalInterface
    private interface Query<T> {
        T run(SocketConnection channel) throws IOException;
    }

    /**
     * Runs an idempotent query. Retries once on a new connection if the server has closed the old one, as after
     * {@code CLIENT KILL} or {@code timeout}.
     */
    private <T> T call(int timeoutMs, Query<T> query) throws IOException {
        boolean reused = connection != null;
        try {
            return query.run(connection(timeoutMs));
        } catch (SocketConnection.ErrorReplyException e) {
            throw e;
        } catch (SocketTimeoutException e) {
            disconnect();
            throw e;
        } catch (IOException e) {
            disconnect();
            if (!reused) {
                throw e;
            }
        }
        try {
            return query.run(connection(timeoutMs));
        } catch (IOException e) {
            disconnect();
            throw e;
        }
    }

    /** Returns the connection with the given reply timeout, and connects if necessary. */
    private SocketConnection connection(int timeoutMs) throws IOException {
        SocketConnection channel = connection;
        if (channel == null) {
            channel = connect(timeoutMs);
            connection = channel;
        }
        channel.setTimeout(timeoutMs);
        return channel;
    }

    /** Opens another authenticated connection, which the caller must close. */
    SocketConnection connect() {
        try {
            return connect(TIMEOUT_MS);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private SocketConnection connect(int timeoutMs) throws IOException {
        SocketConnection channel = connect(server, credentials, timeoutMs);
        try {
            channel.require("PING");
            if (cluster) {
                channel.require("READONLY");
            }
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Opens a connection without a limit on replies, which can hold the largest value of a server. */
    static SocketConnection connect(Address server, List<String> credentials, int timeoutMs) throws IOException {
        return new SocketConnection(
                server.host(),
                server.port(),
                new SocketConnection.Options(
                        timeoutMs, Integer.MAX_VALUE, new SocketConnection.Login(credentials, true), null));
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    // ---- state

    /**
     * Returns the current state. If the server does not respond, returns the last state without replication progress.
     */
    ServerReport report() {
        long nowNs = System.nanoTime();
        boolean fresh = reportedTraffic == traffic.getAsLong() && nowNs - reportedNs < CACHE_TTL_NS;
        if (closed || fresh || nowNs < backoffUntilNs) {
            return report;
        }
        try {
            refresh(REPORT_TIMEOUT_MS);
        } catch (IOException e) {
            report = report.withoutProgress();
            unreachable = e instanceof ConnectException;
            backoffUntilNs = nowNs + BACKOFF_NS;
        }
        return report;
    }

    /** Returns the current state, bypassing the cache. Throws if the server does not respond. */
    ServerReport freshReport() {
        try {
            refresh(TIMEOUT_MS);
            return report;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void refresh(int timeoutMs) throws IOException {
        long startNs = System.nanoTime();
        long startTraffic = traffic.getAsLong();
        List<String[]> queries = cluster ? CLUSTER_QUERIES : STANDALONE_QUERIES;
        List<byte[]> requests = queries.stream().map(RespWriter::request).toList();
        List<String> texts = new ArrayList<>();
        for (Reply reply : call(timeoutMs, channel -> channel.pipeline(requests))) {
            texts.add(String.valueOf(toJava(SocketConnection.require(queries.get(texts.size())[0], reply))));
        }
        report = ServerReport.of(
                server, String.join("", texts.subList(0, 3)), cluster ? texts.get(3) : "", cluster ? texts.get(4) : "");
        reportedNs = startNs;
        reportedTraffic = startTraffic;
        unreachable = false;
    }

    /** Asks the server, because it counts its good replicas only once per second. */
    GoodReplicas goodReplicas() {
        ServerReport current = report();
        if (current.goodReplicas().isEmpty()) {
            return GoodReplicas.NOT_REQUIRED;
        }
        int good = current.goodReplicas().getAsInt();
        List<Long> lags = current.onlineLagsSeconds();
        // If the parameter is hidden, any of the online replicas may be required.
        int required = numberOr(MIN_REPLICAS, Math.max(1, lags.size()));
        long recentMs = GoodReplicas.recentMs(numberOr("min-replicas-max-lag", 0));
        long recent = lags.stream().filter(lag -> lag * 1000 <= recentMs).count();
        return new GoodReplicas(required, good, (int) Math.min(good, recent));
    }

    /** Returns a parameter, or {@code fallback} if the server does not respond or forbids {@code CONFIG GET}. */
    private int numberOr(String parameter, int fallback) {
        if (closed) {
            return fallback;
        }
        try {
            Object reply = toJava(call(REPORT_TIMEOUT_MS, channel -> channel.require("CONFIG", "GET", parameter)));
            return reply instanceof List<?> pair && pair.size() == 2
                    ? Integer.parseInt(String.valueOf(pair.get(1)))
                    : fallback;
        } catch (IOException _) {
            return fallback;
        }
    }

    boolean isUnreachable() {
        return unreachable;
    }

    private static @Nullable Object toJava(Reply reply) {
        return JavaReplyDecoder.of(reply.value(), IllegalStateException::new);
    }

    // ---- settings

    /**
     * A server's restorable settings.
     *
     * @param users the ACL rules by user name
     */
    record Settings(Map<String, String> parameters, Map<String, String> users) {
        static final Settings NONE = new Settings(Map.of(), Map.of());
    }

    Settings settings() {
        return new Settings(parameters(), users());
    }

    /** Deletes cached scripts and, on a master, all keys and functions. */
    void flush() {
        if (freshReport().status().master()) {
            writeWithoutReplicas("FLUSHALL");
            writeWithoutReplicas("FUNCTION", "FLUSH");
        }
        call("SCRIPT", "FLUSH");
    }

    /** Executes a write. If the server replies {@code NOREPLICAS}, lifts {@code min-replicas-to-write} for it. */
    void writeWithoutReplicas(String... args) {
        try {
            call(args);
        } catch (UncheckedIOException e) {
            if (!String.valueOf(e.getMessage()).contains(" NOREPLICAS ")) {
                throw e;
            }
            String required = parameters().getOrDefault(MIN_REPLICAS, "0");
            call("CONFIG", "SET", MIN_REPLICAS, "0");
            try {
                call(args);
            } finally {
                call("CONFIG", "SET", MIN_REPLICAS, required);
            }
        }
    }

    void restoreParameters(Settings saved) {
        parameters().forEach((name, value) -> {
            String original = saved.parameters.get(name);
            if (original != null && !original.equals(value)) {
                call("CONFIG", "SET", name, original);
            }
        });
    }

    /** Restores the users' rules and deletes users that were added since. */
    void restoreUsers(Settings saved) {
        Map<String, String> now = users();
        now.keySet().stream()
                .filter(name -> !saved.users.containsKey(name))
                .forEach(name -> call("ACL", "DELUSER", name));
        saved.users.forEach((name, rules) -> {
            if (!rules.equals(now.get(name))) {
                defineUser(name, rules);
            }
        });
    }

    /** Replaces all rules of a user. */
    void defineUser(String name, String rules) {
        call(("ACL SETUSER " + name + " reset " + rules).strip().split(" +"));
    }

    private Map<String, String> parameters() {
        Map<String, String> all = new TreeMap<>();
        if (call("CONFIG", "GET", "*") instanceof List<?> flat) {
            for (int i = 0; i + 1 < flat.size(); i += 2) {
                all.put(String.valueOf(flat.get(i)), String.valueOf(flat.get(i + 1)));
            }
        }
        all.keySet().removeAll(Set.of("replicaof", "slaveof")); // set with REPLICAOF, not CONFIG SET
        return all;
    }

    Map<String, String> users() {
        Map<String, String> all = new TreeMap<>();
        if (call("ACL", "LIST") instanceof List<?> lines) {
            for (Object line : lines) {
                String[] fields = String.valueOf(line).split(" ", 3); // user NAME RULES
                all.put(fields[1], fields.length > 2 ? fields[2] : "");
            }
        }
        return all;
    }
}
