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

/**
 * What a real server says when it is asked past the network of its deployment, and how it is brought back to what it was
 * before.
 */
final class ServerTalk {
    /** What it said last is good that long, if nothing was passed on meanwhile. */
    private static final long FRESH_NS = 5_000_000;
    /** How long a reply may take: a busy machine is no reason to give a server up. */
    private static final int PATIENCE_MS = 10_000;
    /** After it was silent for so long it is not asked again how it stands for a while: it is busy, or stopped. */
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
    /** Whether nobody is there who could answer. */
    private boolean gone;

    private Report report = Report.NONE;
    private long reportedNs;
    private long reportedTraffic = -1;
    private long silentUntilNs = Long.MIN_VALUE;

    /**
     * Says nothing yet.
     *
     * @param credentials the arguments of {@code AUTH}, or none
     * @param traffic another number whenever all may stand otherwise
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

    /** Connects; fails when it does not answer, or wants another password. */
    void open() throws IOException {
        control(PATIENCE_MS);
    }

    /** Whether who answers is the process of that number, and no other server that was faster at its port. */
    boolean isProcess(long pid) throws IOException {
        String said = ask(PATIENCE_MS, open -> text(open.ask("INFO", "server")));
        return said.contains("process_id:" + pid + "\r");
    }

    /** Ends it for good; {@link #report} goes on with what was said last. */
    void end() {
        over = true;
        hangUp();
    }

    /** Its reply as Java knows it; an error is thrown. */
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
     * Its reply to somebody who stands beside it, as bytes.
     *
     * @throws IllegalStateException when there is none
     */
    byte[] execute(Args words) {
        GuestRequest request = new GuestRequest(words);
        try {
            if (control != null) { // the server may have ended it
                var unused = ask(PATIENCE_MS, open -> open.ask(new byte[][] {PING}));
            }
            return request.send(control(PATIENCE_MS));
        } catch (IOException e) {
            hangUp(); // it may have done what it was asked for: nobody asks again
            throw new IllegalStateException(server + " did not reply: " + e.getMessage(), e);
        } finally {
            if (request.spoils()) {
                hangUp();
            }
        }
    }

    /** Something that is asked over a connection. */
    @FunctionalInterface
    private interface Question<T> {
        T ask(Control open) throws IOException;
    }

    /**
     * Asks something that may be asked twice: over another connection if the server has ended the one that was there,
     * as {@code CLIENT KILL} and {@code timeout} let it.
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

    /** The connection, where a reply may take so long. */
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

    // ---- how it stands

    /** How it stands now; what it said last when it does not answer, but for how far it is. */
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

    /** How it stands now, for whom no earlier answer will do; fails when it does not answer. */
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

    /** Whether nobody was there any more when it was asked last. */
    boolean isGone() {
        return gone;
    }

    private static String text(@Nullable Object reply) {
        return reply instanceof String text ? text : "";
    }

    // ---- what it goes by

    /**
     * What was told to a server, and can be told it again.
     *
     * @param parameters values by name
     * @param users rules by name
     */
    record Settings(Map<String, String> parameters, Map<String, String> users) {
        static final Settings NONE = new Settings(Map.of(), Map.of());
    }

    Settings settings() {
        return new Settings(parameters(), users());
    }

    /** Removes all data, if it is a master: its replicas follow. */
    void flush() {
        if (certainReport().facts().master()) {
            ask("FLUSHALL");
            ask("FUNCTION", "FLUSH");
        }
        ask("SCRIPT", "FLUSH");
    }

    /** Gives parameters the values that they had then. */
    void restoreParameters(Settings then) {
        parameters().forEach((name, value) -> {
            String first = then.parameters.get(name);
            if (first != null && !first.equals(value)) {
                ask("CONFIG", "SET", name, first);
            }
        });
    }

    /** Gives users the rules that they had then, and removes those that came later. */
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

    /** Lets a user have these rules and no others. */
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
        all.keySet().removeAll(Set.of("replicaof", "slaveof")); // they are told in other words
        return all;
    }

    /** The rules of its users by their names. */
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
