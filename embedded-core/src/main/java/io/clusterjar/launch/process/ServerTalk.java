package io.clusterjar.launch.process;

import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries and configures a {@code redis-server} over a control connection that bypasses the deployment's network. */
final class ServerTalk {
    /** Lifetime of a cached report if there has been no traffic. */
    private static final long FRESH_NS = 5_000_000;
    /** Reply timeout, long enough for a busy machine. */
    private static final int PATIENCE_MS = 10_000;
    /**
     * Timeout for state queries. After it, the server is assumed to be busy or suspended and is not queried for a
     * while.
     */
    private static final int REPORT_PATIENCE_MS = 250;

    private static final long SILENCE_NS = 500_000_000;

    private static final List<String[]> ABOUT_ITSELF = List.of(
            new String[] {"INFO", "server"}, new String[] {"INFO", "replication"}, new String[] {"INFO", "keyspace"});
    private static final List<String[]> ABOUT_A_CLUSTER = Stream.concat(
                    ABOUT_ITSELF.stream(),
                    Stream.of(new String[] {"CLUSTER", "INFO"}, new String[] {"CLUSTER", "NODES"}))
            .toList();

    private static final byte[] PING = RespWriter.request("PING");

    private final Address server;
    private final List<String> credentials;
    private final boolean cluster;
    private final LongSupplier traffic;

    private @Nullable Control control;
    private boolean over;
    /** True if the last state query could not connect. */
    private boolean gone;

    private Report report = Report.NONE;
    private long reportedNs;
    private long reportedTraffic = -1;
    private long silentUntilNs = Long.MIN_VALUE;

    /**
     * Creates a controller without connecting.
     *
     * @param credentials the arguments of {@code AUTH}, or none
     * @param traffic a counter that changes whenever the server's state may have changed
     */
    ServerTalk(Address server, List<String> credentials, boolean cluster, LongSupplier traffic) {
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
        control(PATIENCE_MS);
    }

    /** Returns true if the server has this PID, and is not another one that bound the port first. */
    boolean isProcess(long pid) throws IOException {
        String said = ask(PATIENCE_MS, open -> text(open.ask("INFO", "server")));
        return said.contains("process_id:" + pid + "\r");
    }

    /** Closes the connection permanently. {@link #report} keeps returning the last state. */
    void end() {
        over = true;
        hangUp();
    }

    /** Sends a command and returns the decoded reply. An error reply is thrown. */
    @Nullable
    Object ask(String... words) {
        try {
            return ask(PATIENCE_MS, open -> open.askAll(List.<String[]>of(words)))
                    .get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Executes an in-process call and returns the RESP reply.
     *
     * @throws IllegalStateException if the server does not reply
     */
    byte[] execute(Args words) {
        GuestRequest request = new GuestRequest(words);
        try {
            if (control != null) { // the server may have closed the connection
                var unused = ask(PATIENCE_MS, open -> open.ask(new byte[][] {PING}));
            }
            return request.send(control(PATIENCE_MS));
        } catch (IOException e) {
            hangUp(); // no retry: the command may have been executed
            throw new IllegalStateException(server + " did not reply: " + e.getMessage(), e);
        } finally {
            if (request.spoils()) {
                hangUp();
            }
        }
    }

    @FunctionalInterface
    private interface Question<T> {
        T ask(Control open) throws IOException;
    }

    /**
     * Runs an idempotent query. Retries once on a new connection if the server has closed the old one, as after
     * {@code CLIENT KILL} or {@code timeout}.
     */
    private <T> T ask(int patienceMs, Question<T> question) throws IOException {
        boolean kept = control != null;
        try {
            return question.ask(control(patienceMs));
        } catch (Control.Refusal e) {
            throw e;
        } catch (SocketTimeoutException e) {
            hangUp();
            throw e;
        } catch (IOException e) {
            hangUp();
            if (!kept) {
                throw e;
            }
        }
        try {
            return question.ask(control(patienceMs));
        } catch (IOException e) {
            hangUp();
            throw e;
        }
    }

    /** Returns the connection with the given reply timeout, and connects if necessary. */
    private Control control(int patienceMs) throws IOException {
        Control open = control;
        if (open == null) {
            open = new Control(server);
            try {
                open.patience(patienceMs);
                if (!credentials.isEmpty()) {
                    open.ask(Stream.concat(Stream.of("AUTH"), credentials.stream())
                            .toArray(String[]::new));
                }
                open.ask("PING");
                if (cluster) {
                    open.ask("READONLY");
                }
            } catch (IOException e) {
                open.close();
                throw e;
            }
            control = open;
        }
        open.patience(patienceMs);
        return open;
    }

    private void hangUp() {
        if (control != null) {
            control.close();
            control = null;
        }
    }

    // ---- state

    /**
     * Returns the current state. If the server does not respond, returns the last state without replication progress.
     */
    Report report() {
        long nowNs = System.nanoTime();
        boolean fresh = reportedTraffic == traffic.getAsLong() && nowNs - reportedNs < FRESH_NS;
        if (over || fresh || nowNs < silentUntilNs) {
            return report;
        }
        try {
            askAll(REPORT_PATIENCE_MS);
        } catch (IOException e) {
            report = report.withoutProgress();
            gone = e instanceof ConnectException;
            silentUntilNs = nowNs + SILENCE_NS;
        }
        return report;
    }

    /** Returns the current state, bypassing the cache. Throws if the server does not respond. */
    Report certainReport() {
        try {
            askAll(PATIENCE_MS);
            return report;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void askAll(int patienceMs) throws IOException {
        long askedNs = System.nanoTime();
        long askedTraffic = traffic.getAsLong();
        List<@Nullable Object> said = ask(patienceMs, open -> open.askAll(cluster ? ABOUT_A_CLUSTER : ABOUT_ITSELF));
        report = Report.of(
                server,
                text(said.get(0)) + text(said.get(1)) + text(said.get(2)),
                cluster ? text(said.get(3)) : "",
                cluster ? text(said.get(4)) : "");
        reportedNs = askedNs;
        reportedTraffic = askedTraffic;
        gone = false;
    }

    boolean isGone() {
        return gone;
    }

    private static String text(@Nullable Object reply) {
        return reply instanceof String text ? text : "";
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
        if (certainReport().facts().master()) {
            ask("FLUSHALL");
            ask("FUNCTION", "FLUSH");
        }
        ask("SCRIPT", "FLUSH");
    }

    void restoreParameters(Settings then) {
        parameters().forEach((name, value) -> {
            String first = then.parameters.get(name);
            if (first != null && !first.equals(value)) {
                ask("CONFIG", "SET", name, first);
            }
        });
    }

    /** Restores the users' rules and deletes users that were added since. */
    void restoreUsers(Settings then) {
        Map<String, String> now = users();
        now.keySet().stream()
                .filter(name -> !then.users.containsKey(name))
                .forEach(name -> ask("ACL", "DELUSER", name));
        then.users.forEach((name, rules) -> {
            if (!rules.equals(now.get(name))) {
                defineUser(name, rules);
            }
        });
    }

    /** Replaces all rules of a user. */
    void defineUser(String name, String rules) {
        ask(("ACL SETUSER " + name + " reset " + rules).strip().split(" +"));
    }

    private Map<String, String> parameters() {
        Map<String, String> all = new TreeMap<>();
        if (ask("CONFIG", "GET", "*") instanceof List<?> flat) {
            for (int i = 0; i + 1 < flat.size(); i += 2) {
                all.put(String.valueOf(flat.get(i)), String.valueOf(flat.get(i + 1)));
            }
        }
        all.keySet().removeAll(Set.of("replicaof", "slaveof")); // set with REPLICAOF, not CONFIG SET
        return all;
    }

    Map<String, String> users() {
        Map<String, String> all = new TreeMap<>();
        if (ask("ACL", "LIST") instanceof List<?> lines) {
            for (Object line : lines) {
                String[] words = String.valueOf(line).split(" ", 3); // user NAME RULES
                all.put(words[1], words.length > 2 ? words[2] : "");
            }
        }
        return all;
    }
}
