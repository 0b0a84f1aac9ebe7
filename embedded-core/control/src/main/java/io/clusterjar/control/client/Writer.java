package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.TimelineClient;
import io.clusterjar.control.export.WriteRun;
import io.clusterjar.control.export.WriteRun.Outcome;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The built-in client of one view. It sends {@code SET}, follows redirects and never repeats a write. Thread-safe. */
final class Writer {
    /** Key numbers start again after this one, which bounds the keys of one client and hash tag. */
    static final int MAX_KEYS = 10_000;

    private static final int MAX_REDIRECTS = 5;

    /** Ends a batch on a slow link. The remaining writes are not sent. */
    private static final Duration MAX_BATCH_TIME = Duration.ofSeconds(30);

    /** The result of consecutive writes, with the number of redirects that were followed. */
    record Batch(List<WriteRun> runs, int moved, int ask) {
        int count(Outcome outcome) {
            return runs.stream()
                    .filter(run -> run.outcome() == outcome)
                    .mapToInt(WriteRun::count)
                    .sum();
        }

        Optional<String> lastError() {
            return runs.stream()
                    .filter(run -> run.outcome() != Outcome.ACKNOWLEDGED)
                    .map(WriteRun::detail)
                    .reduce((first, second) -> second);
        }
    }

    private final ClientView view;
    private final ViewConnections connections;
    private final MasterDiscovery discovery;
    private volatile boolean closed;
    private @Nullable ClusterNode placedWith;
    private @Nullable WriteTarget defaultTarget;
    private @Nullable WriteTarget target;
    private @Nullable ClusterNode master;
    private int number;
    private int moved;
    private int ask;

    /** Why the rest of the current batch is not sent. */
    private @Nullable String abandoned;

    Writer(ClientView view) {
        this.view = view;
        this.connections = new ViewConnections(view);
        this.discovery = new MasterDiscovery(view, connections);
    }

    /** Returns the target for a key. The default target changes only when the view is placed with another node. */
    synchronized WriteTarget target(@Nullable String key) {
        ClusterNode near = view.placedWith().orElse(null) instanceof ClusterNode node ? node : null;
        if (defaultTarget == null || near != placedWith) {
            placedWith = near;
            defaultTarget = WriteTarget.of(view.deployment(), near, null);
        }
        return key == null ? defaultTarget : WriteTarget.of(view.deployment(), near, key);
    }

    /** Sends writes one after the other. After a timeout, or without a reachable master, the rest is not sent. */
    synchronized Batch write(WriteTarget next, int count) {
        if (!next.equals(target) || view.deployment() instanceof EmbeddedSentinel) {
            target = next; // with sentinels, asking before each batch stands for listening to +switch-master
            master = null;
        }
        moved = 0;
        ask = 0;
        abandoned = null;
        connections.beginBatch();
        long startNs = System.nanoTime();
        List<WriteRun> runs = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                if (closed || Thread.currentThread().isInterrupted()) {
                    abandoned = "the writer was stopped";
                } else if (abandoned == null && System.nanoTime() - startNs > MAX_BATCH_TIME.toNanos()) {
                    abandoned = "the batch took more than " + MAX_BATCH_TIME.toSeconds() + "s";
                }
                number = number % MAX_KEYS + 1;
                append(runs, abandoned != null ? result(next, Outcome.UNKNOWN, null, abandoned) : writeOne(next));
            }
        } finally {
            connections.dropAllBut(Optional.ofNullable(master));
        }
        if (runs.get(runs.size() - 1).outcome() != Outcome.ACKNOWLEDGED) {
            master = null;
        }
        return new Batch(runs, moved, ask);
    }

    private static void append(List<WriteRun> runs, WriteRun write) {
        int last = runs.size() - 1;
        if (last >= 0 && runs.get(last).isContinuedBy(write)) {
            runs.set(last, runs.get(last).plus(write));
        } else {
            runs.add(write);
        }
    }

    private WriteRun writeOne(WriteTarget to) {
        try {
            if (master == null || !view.canReach(master)) {
                master = discovery.find(to);
            }
            return followRedirects(to, master);
        } catch (IOException notSent) {
            master = null;
            abandoned = Objects.requireNonNullElse(notSent.getMessage(), "the connection failed");
            return result(to, Outcome.UNKNOWN, null, abandoned);
        }
    }

    /** Throws only if no node can have executed the write. */
    private WriteRun followRedirects(WriteTarget to, ClusterNode first) throws IOException {
        ClusterNode node = first;
        ClusterNode entry = first;
        for (int redirects = 0; ; redirects++) {
            NodeConnection connection = connections.to(node);
            Reply reply;
            try {
                reply = connection.call("SET", prefix(to) + number, view.name());
            } catch (IOException e) {
                connections.drop(node);
                master = null;
                String reason = node.name() + ": " + e.getMessage();
                abandoned = e instanceof SocketTimeoutException ? reason : null;
                return result(to, Outcome.UNKNOWN, entry, reason);
            }
            String text = RedisCli.printable(reply.text());
            if (!reply.isError()) {
                return result(to, Outcome.ACKNOWLEDGED, entry, text);
            }
            if (!(text.startsWith("MOVED ") || text.startsWith("ASK ")) || redirects == MAX_REDIRECTS) {
                if (text.startsWith("READONLY")) {
                    master = null;
                }
                return result(to, Outcome.REFUSED, entry, text);
            }
            node = connections
                    .nodeAt(text.substring(text.lastIndexOf(':') + 1))
                    .orElseThrow(() -> new IOException(text + " points outside the deployment"));
            if (text.startsWith("MOVED ")) {
                moved++;
                master = node;
                entry = node;
            } else {
                ask++;
                connections.call(node, "ASKING");
            }
        }
    }

    private String prefix(WriteTarget to) {
        return "{" + to.tag() + "}:" + view.name() + ":";
    }

    private WriteRun result(WriteTarget to, Outcome outcome, @Nullable ClusterNode node, String detail) {
        return new WriteRun(view, prefix(to), number, 1, outcome, node, detail);
    }

    /** Shows a run as one operation in the client's lane of the timeline. */
    static void showInTimeline(WriteRun run) {
        String keys = run.prefix() + run.first() + (run.count() == 1 ? "" : ".." + (run.first() + run.count() - 1));
        TimelineClient.Operation operation =
                run.client().deployment().timeline().client(run.client().name()).operation("SET " + keys);
        switch (run.outcome()) {
            case ACKNOWLEDGED -> operation.done(run.detail());
            case REFUSED -> operation.refused(run.detail());
            case UNKNOWN -> operation.unknown(run.detail());
        }
    }

    /** Ends a running batch after its current write, and closes the connections. */
    void close() {
        closed = true;
        synchronized (this) {
            connections.dropAllBut(Optional.empty());
        }
    }
}
