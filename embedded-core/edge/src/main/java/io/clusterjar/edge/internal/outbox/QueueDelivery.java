package io.clusterjar.edge.internal.outbox;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Delivers the events of the outbox's own node, and logs those that the central cursor confirms. */
final class QueueDelivery implements Delivery, Redelivery.Target {
    /** The wait after the first failure to reach a new address. It doubles up to the period of an idle queue. */
    private static final long FIRST_RETRY_MS = 1000;

    private final EventQueue queue;
    private final CentralStream central;
    private final DeliveredLog log;
    private final Redelivery redelivery;
    private final String target;
    private final long pollMs;
    private final Consumer<String> warnings;
    private final Runnable onDelivery;
    private final AtomicLong lost = new AtomicLong();
    private String copiedSender = "";
    private long retryMs = FIRST_RETRY_MS;

    /** Describes the last failure to reach an address that had never answered. */
    private volatile @Nullable String unanswered;

    QueueDelivery(
            EventQueue queue,
            DeliveredLog log,
            CentralStream central,
            long pollMs,
            LongSupplier clockMs,
            Consumer<String> warnings,
            Runnable onDelivery) {
        this.log = log;
        this.queue = queue;
        this.central = central;
        this.pollMs = pollMs;
        this.warnings = warnings;
        this.onDelivery = onDelivery;
        target = central.toString();
        redelivery = new Redelivery(log, this, 0, clockMs, warnings);
    }

    @Override
    public Result deliverBatch() throws IOException {
        Optional<Batch> batch = queue.nextBatch();
        long damaged = queue.takeLostToDamage();
        if (damaged > 0) {
            lost.addAndGet(damaged);
            warnings.accept("The damaged files of the outbox held " + damaged + " undelivered events");
        }
        log.makeRoom(queue.size(), queue.lengthBytes());
        if (batch.isEmpty()) {
            if (!redelivery.runIfDue()) {
                central.disconnect();
            }
            explore();
            queue.store(central.nodes());
            return Result.NOTHING_QUEUED;
        }
        deliver(batch.get());
        onDelivery.run();
        queue.store(central.nodes());
        return batch.get().isFull() ? Result.FULL_BATCH : Result.SMALL_BATCH;
    }

    private void explore() {
        try {
            central.explore();
        } catch (IOException e) {
            central.disconnect();
            if (central.isAborted()) {
                return;
            }
            boolean first = unanswered == null;
            String text = "The outbox has not reached " + target + " yet: " + Forwarder.describe(e);
            unanswered = text;
            if (first) {
                warnings.accept(text);
            } else {
                retryMs = Math.min(2 * retryMs, pollMs);
            }
        }
    }

    /** Reports an address that has never answered, until the failure of a batch does. Thread-safe. */
    List<String> idleProblems() {
        String text = unanswered;
        return text == null || central.nodes().isLearned() || pending() > 0 ? List.of() : List.of(text);
    }

    private void deliver(Batch batch) throws IOException {
        Cursor expected = batch.lastCursor();
        log.remember(batch.lastSender(), expected);
        boolean isNewSender = !batch.sender().equals(batch.lastSender());
        if (isNewSender || redelivery.isDue()) {
            redelivery.run();
        }
        if (isNewSender) {
            expected = Cursor.START;
            queue.remove(batch, 0, expected);
        }
        String deliveredId = expected.lastId();
        int repeated = (int) batch.events().stream()
                .filter(event -> Event.compareIds(event.id(), deliveredId) <= 0)
                .count();
        if (repeated > 0) { // damage has undone their removal while a later batch was in flight
            queue.remove(batch, repeated, expected);
        } else {
            reconcile(batch, expected, central.append(batch.sender(), expected, batch.events()));
        }
    }

    @Override
    public Map<String, Cursor> read(Map<String, Cursor> known) throws IOException {
        CentralStream.Cursors stored = central.read(List.copyOf(known.keySet()));
        if (stored.mayHaveEvicted()) { // the missing cursor of an old sender then proves no loss
            log.expire(DeliveredLog.KEEP_MS);
        }
        return stored.bySender();
    }

    @Override
    public boolean resend(Cursor stored, DeliveredBatch batch) throws IOException {
        Cursor start =
                new Cursor(batch.first(), batch.end().lastId(), batch.end().checksum());
        return central.append(batch.sender(), stored, start, batch.events()).equals(batch.end());
    }

    /** Removes the events that {@code stored} proves to be delivered. */
    private void reconcile(Batch batch, Cursor expected, Cursor stored) throws IOException {
        List<Event> events = batch.events();
        if (stored.count() < expected.count()) {
            redelivery.run();
            return;
        }
        for (int i = events.size() - 1; i >= 0; i--) {
            if (stored.endsWith(events.get(i))) {
                long from = stored.count() - (i + 1);
                log.add(List.of(new DeliveredBatch(batch.sender(), from, stored, events.subList(0, i + 1))));
                queue.remove(batch, i + 1, stored);
                return;
            }
        }
        // An earlier sender queues nothing more, so a copy of this disk has the same events under the same IDs.
        String lastId = events.getLast().id();
        if (!batch.isCurrent() && Event.compareIds(stored.lastId(), lastId) > 0) {
            reportCopy(batch.sender());
            queue.remove(batch, events.size(), expected);
            return;
        }
        warnings.accept("Another process has sent events to " + target
                + " as this outbox, as happens when a virtual machine " + "resumes from a snapshot. All " + queue.size()
                + " queued events are sent; some may arrive twice");
        copiedSender = batch.sender();
        queue.replaceSender(batch);
    }

    private void reportCopy(String sender) {
        if (!sender.equals(copiedSender)) {
            copiedSender = sender;
            warnings.accept("The outbox directory was damaged, or is a clone or an old image: " + target
                    + " has later events from it. " + "Queued events that were already delivered are skipped");
        }
    }

    @Override
    public long pollMs() {
        long idleMs = log.hasEvents() ? Math.min(Redelivery.CHECK_MS, pollMs) : pollMs;
        return central.nodes().isLearned() ? idleMs : Math.min(retryMs, idleMs);
    }

    @Override
    public long pending() {
        return queue.size();
    }

    @Override
    public long lost() {
        return lost.get() + redelivery.lost();
    }
}
