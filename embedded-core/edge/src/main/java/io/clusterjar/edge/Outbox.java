package io.clusterjar.edge;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.outbox.OutboxService;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * A durable queue of events for a stream on a central server. A background thread delivers them once and in order,
 * and keeps them for two hours, within the {@linkplain EdgeRedisBuilder#outboxLimit limit}. If the central server loses
 * them in a crash or a failover, it sends them again. Thread-safe.
 *
 * <pre>{@code
 * try (EdgeRedis edge = EdgeRedis.builder(Path.of("data")).outbox(central, "events:shop-1").start()) {
 *     edge.outbox().add(Map.of("item", "tea", "cents", "250"));
 * }
 * }</pre>
 *
 * <p>{@link #add} stores an event in the subdirectory {@code outbox}, apart from the machine's data. For an event that is
 * atomic with a write, and has the same copies, use {@link EdgeClient#withEvent}. No event is part of a backup. The
 * central server assigns the stream IDs, so add a field if you need the time of an event.
 *
 * <p>For {@link #add}, each start has a random sender ID. The central server records each sender's progress in the hash
 * <code>{STREAM}:outbox</code>, or {@code STREAM:outbox} if the name has a hash tag, atomically with the events. The
 * hash keeps the 10,000 most recent senders. This has the following limits:
 *
 * <ul>
 *   <li>If the hash is deleted or evicted, the kept events arrive twice. Trimming or deleting the stream is safe.
 *   <li>The outbox looks for a loss every 2 to 30 seconds while it keeps events, and otherwise with the next event.
 *   <li>A virtual machine that resumes from a snapshot of its memory keeps its sender ID. The outbox detects that at
 *       its next delivery, logs a warning and sends all queued events, so those in the snapshot can arrive twice. If it
 *       is restarted before that delivery, and its clock was behind, events added since the snapshot can be skipped.
 *       Images of the disk alone are safe.
 * </ul>
 *
 * @since 0.1.0
 */
public final class Outbox {
    private final OutboxService service;
    private final SessionPool sessions;

    Outbox(OutboxService service, SessionPool sessions) {
        this.sessions = sessions;
        this.service = service;
    }

    /**
     * Queues an event. It is fsynced when this method returns. It never waits for the central server. Concurrent
     * calls share their fsyncs. An interrupt does not end the call.
     *
     * @param event 1 to 1,000 fields, with at most 256 KiB of names and values in UTF-8
     * @throws IllegalArgumentException if the event is empty or too large
     * @throws OutboxFullException if the outbox has reached its {@linkplain EdgeRedisBuilder#outboxLimit limit}, or
     *     the disk or the heap is nearly full
     * @throws UnconfirmedWriteException if the disk has failed during the call, so that the event may still be delivered
     * @throws ClusterjarException if the outbox is closed or its disk has failed earlier. The event is then not queued.
     *     The outbox recovers when the disk does.
     */
    public void add(Map<String, String> event) {
        store(fields(event, Bytes::utf8));
    }

    /** Like {@link #add}, for binary values. */
    public void addBytes(Map<String, byte[]> event) {
        store(fields(event, Function.identity()));
    }

    private void store(List<byte[]> fields) {
        try {
            service.add(fields);
        } catch (UncheckedIOException e) {
            throw new UnconfirmedWriteException(e.getMessage(), e);
        }
    }

    static <V> List<byte[]> fields(Map<String, V> event, Function<V, byte[]> encoder) {
        List<byte[]> fields = new ArrayList<>();
        Objects.requireNonNull(event, "event").forEach((name, value) -> {
            fields.add(Bytes.utf8(Objects.requireNonNull(name, "event has a null field name")));
            fields.add(encoder.apply(Objects.requireNonNull(value, () -> "field " + name + " of the event is null")));
        });
        return fields;
    }

    /**
     * Returns the number of events that wait for delivery. It does not block. It includes the events of {@link
     * EdgeClient#withEvent} on this machine's masters, as counted before the last attempt to deliver them.
     */
    public long pending() {
        return service.pending();
    }

    /**
     * Returns the number of events that were found to be lost since this start: queued events that were deleted on this
     * machine, and delivered ones that the central server has lost and that cannot be sent again. Each loss
     * is also logged as a warning.
     */
    public long lost() {
        return service.lost();
    }

    /**
     * Waits until the events that were added before this call have been delivered. {@link EdgeRedis#close()} does not
     * wait: the next start delivers what is left. With {@link EdgeClient#withEvent}, it waits until no master has such an
     * event, so stop the writers first.
     *
     * @return false if the timeout elapsed or the outbox was closed first, or if it has found its files damaged
     *     meanwhile. After queued events were deleted on this machine, the first call that would succeed returns false.
     */
    public boolean awaitDelivery(Duration timeout) throws InterruptedException {
        return service.awaitDelivery(Objects.requireNonNull(timeout, "timeout"), sessions);
    }

    OutboxService service() {
        return service;
    }
}
