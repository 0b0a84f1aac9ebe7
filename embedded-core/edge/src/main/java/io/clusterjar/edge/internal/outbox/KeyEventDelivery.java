package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.outbox.CentralStream.RejectedException;
import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Delivers the events that this machine's masters store beside their keys. {@link CentralIds} prevents repetitions.
 *
 * <p>A delivered batch goes to the replicas of its shard and into the {@link DeliveredLog} before its events leave their
 * lists. Every machine with a copy of the shard can therefore send it again, and does so before it sends later events.
 */
public final class KeyEventDelivery implements Delivery {
    /** In a site, the time for which a machine that lacks lost events waits for another to send them. */
    static final long GAP_WAIT_MS = 15_000;

    private static final long BUSY_POLL_MS = 100;
    private static final long IDLE_POLL_MS = 1000;
    private static final long BUSY_MS = 60_000;

    /** The central server. */
    public interface Central {
        /** Runs a command on the stream's master, and returns a reply that is no error once it is durable enough. */
        Reply execute(List<byte[]> command) throws IOException;

        /** Like {@link #execute}, for a command without events, which need not be durable. */
        default Reply query(List<byte[]> command) throws IOException {
            return execute(command);
        }

        /** Makes the next command use a new connection, and another node of a cluster. */
        default void disconnect() {}
    }

    /** One node during this start. The machines that have a copy of its shard get all its batches. */
    private static final class Sender {
        final String id = UUID.randomUUID().toString();
        final KeyQueue queue;
        /** Rises with every attempt, because one without a reply may have raised the central count. */
        long count;

        long loggedCount;

        Sender(KeyQueue queue) {
            this.queue = queue;
        }
    }

    private final List<KeyQueue> queues;
    private final List<Sender> senders;
    private final DeliveredLog log;
    private final Central connection;
    private final CentralIds central;
    private final Redelivery redelivery;
    private final LongSupplier clockMs;
    private long busyEndMs = Long.MIN_VALUE;

    /**
     * Creates the delivery for the nodes of one machine.
     *
     * @param clockMs a monotonic clock
     */
    public KeyEventDelivery(
            List<KeyQueue> queues,
            DeliveredLog log,
            String stream,
            Central connection,
            LongSupplier clockMs,
            Consumer<String> warnings) {
        this.queues = queues;
        this.log = log;
        this.connection = connection;
        this.clockMs = clockMs;
        senders = queues.stream().map(Sender::new).toList();
        central = new CentralIds(stream, connection, clockMs);
        long gapWaitMs = queues.stream().anyMatch(KeyQueue::isInSite) ? GAP_WAIT_MS : 0;
        redelivery = new Redelivery(log, central, gapWaitMs, clockMs, warnings);
    }

    @Override
    public Result deliverBatch() throws IOException {
        List<List<String>> keys = queues.stream().map(KeyQueue::refresh).toList();
        logSharedBatches();
        log.makeRoom(pending(), queues.stream().mapToLong(KeyQueue::lengthBytes).sum());
        if (keys.stream().allMatch(List::isEmpty)) {
            central.sendReleases();
            if (!redelivery.runIfDue()) {
                connection.disconnect();
            }
            return Result.NOTHING_QUEUED;
        }
        busyEndMs = clockMs.getAsLong() + BUSY_MS;
        if (redelivery.isDue()) {
            redelivery.run();
        }
        int delivered = 0;
        RejectedException failure = null;
        for (int i = 0; i < queues.size(); i++) {
            try {
                delivered += keys.get(i).isEmpty() ? 0 : deliver(senders.get(i), keys.get(i));
            } catch (RejectedException e) { // one master must not hold up the others
                failure = queues.get(i).hasEventsAsMaster() ? e : failure; // after a handover, the next master has them
            }
        }
        if (failure != null) {
            throw failure;
        }
        return delivered == 0 ? Result.NOTHING_QUEUED : pending() > 0 ? Result.FULL_BATCH : Result.SMALL_BATCH;
    }

    /** Stores what other machines have delivered. */
    void logSharedBatches() {
        List<DeliveredBatch> shared = new ArrayList<>();
        queues.forEach(queue -> shared.addAll(queue.takeShared()));
        if (!shared.isEmpty()) {
            busyEndMs = clockMs.getAsLong() + BUSY_MS;
            log.add(shared);
        }
    }

    private int deliver(Sender sender, List<String> keys) throws IOException {
        central.refreshTime();
        List<KeyEvent> queued = sender.queue.read(keys);
        if (queued.isEmpty()) {
            return 0;
        }
        logSharedBatches(); // the last ones of the previous master of these slots
        List<Event> events = queued.stream()
                .map(event -> new Event(event.id(), event.fields()))
                .toList();
        sender.count += events.size();
        DeliveredBatch batch = new DeliveredBatch(sender.id, sender.loggedCount, Cursor.at(sender.count), events);
        if (!central.append(batch, log.cursors())) {
            sender.count -= events.size();
            redelivery.run();
            return 0;
        }
        if (sender.queue.isInSite() && !sender.queue.share(queued, batch)) {
            return 0; // the next master of these slots sends the events, and logs them
        }
        log.add(List.of(batch));
        sender.loggedCount = sender.count;
        central.release(sender.queue.remove(queued));
        return queued.size();
    }

    @Override
    public long pollMs() {
        return clockMs.getAsLong() < busyEndMs ? BUSY_POLL_MS : IDLE_POLL_MS;
    }

    @Override
    public long pending() {
        return queues.stream().mapToLong(KeyQueue::size).sum();
    }

    @Override
    public long lost() {
        return redelivery.lost();
    }
}
