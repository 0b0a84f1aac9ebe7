package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerNode;
import io.clusterjar.TimelineClient;
import io.clusterjar.control.export.WriteRun;
import io.clusterjar.control.export.WriteRun.Outcome;
import io.clusterjar.control.session.TopologyStrategy;
import io.clusterjar.internal.client.MasterQuery;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.RoutingClient;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.client.Transport.NotSentException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The built-in client of one view. It sends {@code SET}, follows redirects and never repeats a write. Thread-safe. */
final class Writer {
    /** Key numbers start again after this one, which bounds the keys of one client and hash tag. */
    static final int MAX_KEYS = 10_000;

    private static final Route.Policy POLICY = new Route.Policy(5, 0, true);

    /** The number of cluster nodes or sentinels that are asked for the master. */
    private static final int MAX_ASKED = 3;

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
                    .reduce((_, second) -> second);
        }
    }

    private final ClientView view;
    private final TopologyStrategy topology;
    private final ViewTransport transport;
    private final RoutingClient<ServerNode> client;
    private final List<Redirect> redirects = new ArrayList<>();
    private final AtomicInteger lastNumber;
    private volatile boolean closed;
    private @Nullable ClusterNode placedWith;
    private @Nullable WriteTarget defaultTarget;
    private @Nullable WriteTarget target;
    private @Nullable ServerNode master;
    private int number;

    /** Why the rest of the current batch is not sent. */
    private @Nullable String abandoned;

    Writer(ClientView view) {
        this(view, new AtomicInteger(), null);
    }

    private Writer(ClientView view, AtomicInteger lastNumber, @Nullable Pacer pacer) {
        this.view = view;
        this.lastNumber = lastNumber;
        this.topology = TopologyStrategy.of(view.deployment());
        this.transport = new ViewTransport(view, pacer);
        this.client = new RoutingClient<>(POLICY, transport);
    }

    /** Returns a writer with the same key numbers and its own connections, whose pending write blocks no batch. */
    Writer pacedBy(Pacer pacer) {
        return new Writer(view, lastNumber, pacer);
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
        if (!next.equals(target) || !next.masterName().isEmpty()) {
            target = next; // with sentinels, asking before each batch stands for listening to +switch-master
            master = null;
        }
        redirects.clear();
        abandoned = null;
        transport.recheck();
        long startNs = System.nanoTime();
        List<WriteRun> runs = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                if (closed || Thread.currentThread().isInterrupted()) {
                    abandoned = "the writer was stopped";
                } else if (abandoned == null && System.nanoTime() - startNs > MAX_BATCH_TIME.toNanos()) {
                    abandoned = "the batch took more than " + MAX_BATCH_TIME.toSeconds() + "s";
                }
                number = lastNumber.updateAndGet(last -> last % MAX_KEYS + 1);
                append(runs, abandoned != null ? result(next, Outcome.UNKNOWN, null, abandoned) : writeOne(next));
            }
        } finally {
            transport.closeAllBut(master);
        }
        if (runs.getLast().outcome() != Outcome.ACKNOWLEDGED) {
            master = null;
        }
        int ask = (int) redirects.stream().filter(Redirect::ask).count();
        return new Batch(runs, redirects.size() - ask, ask);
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
                master = findMaster(to);
            }
            return send(to, client.route(SlotMap.NO_SLOT, master));
        } catch (IOException notSent) {
            master = null;
            abandoned = Objects.requireNonNullElse(notSent.getMessage(), "the connection failed");
            return result(to, Outcome.UNKNOWN, null, abandoned);
        }
    }

    /** Finds the master as client libraries do: by asking the servers that the view can reach. */
    private ServerNode findMaster(WriteTarget to) throws IOException {
        if (topology.hasSlots()) {
            return client.discover(
                    new MasterQuery.OfSlot(EmbeddedCluster.slotOf(to.tag())),
                    reachable(Stream.concat(to.seeds().stream(), view.deployment().nodes().stream()), MAX_ASKED));
        }
        List<? extends ServerNode> sentinels = reachable(topology.sentinels().stream(), MAX_ASKED);
        // Without a reachable sentinel, the writer acts like a client that connected before the partition.
        return sentinels.isEmpty()
                ? client.discover(
                        new MasterQuery.ByRole(),
                        reachable(to.seeds().stream(), to.seeds().size()))
                : client.discover(new MasterQuery.Named(to.masterName()), sentinels);
    }

    private List<? extends ServerNode> reachable(Stream<? extends ServerNode> servers, int limit) {
        return servers.distinct().filter(view::canReach).limit(limit).toList();
    }

    /** Throws only if no node can have executed the write. */
    private WriteRun send(WriteTarget to, Route<ServerNode> route) throws NotSentException {
        Reply reply;
        try {
            reply = client.execute(
                    route,
                    Stream.of("SET", prefix(to) + number, view.name())
                            .map(arg -> arg.getBytes(StandardCharsets.UTF_8))
                            .toArray(byte[][]::new));
        } catch (NotSentException e) {
            throw e;
        } catch (IOException e) {
            master = null;
            String reason = String.valueOf(e.getMessage());
            abandoned = e.getCause() instanceof SocketTimeoutException ? reason : null;
            return result(to, Outcome.UNKNOWN, (ClusterNode) route.owner(), reason);
        } finally {
            redirects.addAll(route.redirects());
        }
        String text = RedisCli.printable(reply.text());
        if (route.step() == Route.Step.UNKNOWN_TARGET) {
            throw new NotSentException(text + " points outside the deployment", null);
        }
        master = reply.isError("READONLY") ? null : route.owner();
        return result(to, reply.isError() ? Outcome.REFUSED : Outcome.ACKNOWLEDGED, (ClusterNode) route.owner(), text);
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
            transport.close();
        }
    }
}
