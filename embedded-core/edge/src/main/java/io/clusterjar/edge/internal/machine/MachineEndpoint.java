package io.clusterjar.edge.internal.machine;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.edge.internal.monitor.MachineStatus;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.port.net.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests that a machine receives over its Redis port. It adds events on a thread of its own, which starts
 * with the first. The status stays available until the nodes stop. Thread-safe.
 */
public final class MachineEndpoint implements MachineLink.Handler, AutoCloseable {
    /** The limit of events that wait for their turn. Each has a blocked client. */
    static final int MAX_WAITING_EVENTS = 64;

    private record Addition(List<byte[]> fields, CompletableFuture<Boolean> result) {}

    private final Machine machine;
    private final List<Address> peers;
    private final int machines;
    private final @Nullable Consumer<List<byte[]>> outbox;
    private final EdgeThread thread;

    // Guarded by this.
    private final Queue<Addition> waiting = new ArrayDeque<>();
    private boolean closed;

    private MachineEndpoint(
            Machine machine, List<Address> peers, int machines, @Nullable Consumer<List<byte[]>> outbox) {
        this.machine = machine;
        this.peers = peers;
        this.machines = machines;
        this.outbox = outbox;
        thread = machine.monitor().newThread("clusterjar-" + machine.name() + "-requests", this::run);
    }

    /**
     * Starts answering, until the machine closes.
     *
     * @param peers none outside a site
     * @param machines more than the number of peers if one name resolves to all machines
     * @param outbox adds an event, and returns once it is fsynced
     */
    public static void start(
            Machine machine, List<Address> peers, int machines, @Nullable Consumer<List<byte[]>> outbox) {
        MachineLink link =
                machine.nodes().getFirst().managedNode().definition().config().machineLink();
        Objects.requireNonNull(link).attach(machine.closeLater(new MachineEndpoint(machine, peers, machines, outbox)));
    }

    @Override
    public List<String> status() {
        EdgeHealth health = machine.monitor().health();
        return new MachineStatus(
                        machine.name(),
                        health.isLive(),
                        health.isReady(),
                        health.reasons(),
                        health.reasonCodes(),
                        machine.monitor().outboxCount().get(),
                        resolvedPeers(),
                        machine.monitor().nodes())
                .encode();
    }

    /** Returns the addresses that this machine uses, because a client outside the site may not resolve the names. */
    private List<String> resolvedPeers() {
        List<String> resolved = new ArrayList<>();
        for (Address peer : peers) {
            List<String> known = machine.names().resolve(peer.host()).addresses();
            List<String> hosts = known.isEmpty() ? List.of(peer.host()) : known;
            hosts.stream()
                    .filter(host -> host.contains(":") == hosts.getFirst().contains(":"))
                    .limit(peers.size() < machines ? hosts.size() : 1)
                    .forEach(host -> resolved.add(new Address(host, peer.port()).toBracketedString()));
        }
        return resolved;
    }

    @Override
    public synchronized Future<?> addEvent(List<byte[]> fields) {
        waiting.removeIf(addition -> addition.result().isCancelled());
        if (outbox == null) {
            return refusal("has no outbox");
        } else if (closed) {
            return refusal("is shutting down");
        } else if (waiting.size() == MAX_WAITING_EVENTS) {
            return refusal("has " + MAX_WAITING_EVENTS + " events that wait for the disk. Retry later");
        }
        thread.start();
        Addition addition = new Addition(fields, new CompletableFuture<>());
        waiting.add(addition);
        notifyAll();
        return addition.result();
    }

    private Future<?> refusal(String reason) {
        return CompletableFuture.failedFuture(new ClusterjarException(machine.name() + " " + reason));
    }

    private void run() throws InterruptedException {
        for (Addition next = take(); next != null; next = take()) {
            try {
                if (!next.result().isCancelled()) {
                    Objects.requireNonNull(outbox).accept(next.fields());
                    next.result().complete(true);
                }
            } catch (RuntimeException e) {
                next.result().completeExceptionally(e);
            }
        }
    }

    /** Returns null once the endpoint is closed. */
    private synchronized @Nullable Addition take() throws InterruptedException {
        while (waiting.isEmpty() && !closed) {
            wait();
        }
        return waiting.poll();
    }

    /** Refuses the events that wait, and lets the current one finish. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            ClusterjarException refusal = new ClusterjarException(machine.name() + " is shutting down");
            waiting.forEach(addition -> addition.result().completeExceptionally(refusal));
            waiting.clear();
            notifyAll();
        }
        thread.join();
    }
}
