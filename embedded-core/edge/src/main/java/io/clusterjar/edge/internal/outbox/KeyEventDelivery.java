package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.outbox.CentralStream.RejectedException;
import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Delivers the events that this machine's masters store beside their keys. After a failover or a resize, another machine
 * can send the same event, so the central server keeps the ID of each in a sorted set.
 *
 * <p>An ID is <em>released</em> once the deletion of its event is confirmed, and is forgotten {@link #WINDOW_SECONDS}
 * later. A batch carries a central time from before its events were confirmed to be queued, and is refused once that
 * time is as old. A machine that stalls with a batch can therefore never repeat an event whose ID is forgotten.
 */
public final class KeyEventDelivery implements Delivery {
    static final int WINDOW_SECONDS = 60;
    /** The time for which the ID of an event that was never released is kept. */
    static final int MAX_AGE_SECONDS = 400 * 86_400;

    private static final long TIME_LIFE_MS = WINDOW_SECONDS * 1000L / 3;
    private static final long BUSY_POLL_MS = 100;
    private static final long IDLE_POLL_MS = 1000;
    private static final long BUSY_MS = 60_000;

    /**
     * The arguments are the batch's time, the number of released IDs, those IDs, and then for each event its ID, the
     * number of its words, and the words. The reply has the time, 1 if the batch was accepted, and the number of
     * released IDs that were missing.
     *
     * <p>The score of an ID is the time from which its window runs. That time, {@code clock}, only follows the forward
     * steps of the server's clock, by at most an hour at once. The script always writes, so that a following WAIT also
     * covers a batch that arrived on an earlier connection.
     */
    private static final String APPEND = """
            local stream, ids = KEYS[1], KEYS[2]
            local wall = tonumber(redis.call('TIME')[1])
            local step = wall - (tonumber(redis.call('ZSCORE', ids, 'wall')) or wall)
            local now = (tonumber(redis.call('ZSCORE', ids, 'clock')) or 0) + math.max(0, math.min(step, 3600))
            redis.call('ZADD', ids, now + 1, 'clock')
            local at, missing = 3 + tonumber(ARGV[2]), 0
            for i = 3, at - 1 do
              if redis.call('ZSCORE', ids, ARGV[i]) then redis.call('ZADD', ids, now, ARGV[i]) else missing = missing + 1 end
            end
            redis.call('ZREMRANGEBYSCORE', ids, '-inf', '(' .. (now - WINDOW))
            redis.call('ZADD', ids, now, 'clock', wall, 'wall')
            local time = tonumber(ARGV[1])
            if time < now - WINDOW or time > now then return {now, 0, missing} end
            while at <= #ARGV do
              local last = at + 1 + tonumber(ARGV[at + 1])
              if not redis.call('ZSCORE', ids, ARGV[at]) then
                redis.call('XADD', stream, '*', unpack(ARGV, at + 2, last))
                redis.call('ZADD', ids, now + MAX_AGE, ARGV[at])
              end
              at = last + 1
            end
            return {now, 1, missing}
            """.replace("WINDOW", Integer.toString(WINDOW_SECONDS))
            .replace("MAX_AGE", Integer.toString(MAX_AGE_SECONDS));

    /** The central server. */
    public interface Central {
        /** Runs a command on the stream's master, and returns a reply that is no error once it is durable enough. */
        Reply execute(List<byte[]> command) throws IOException;
    }

    private final List<KeyQueue> queues;
    private final String stream;
    private final Central central;
    private final LongSupplier clockMs;
    private final LongConsumer onLoss;
    private final AtomicLong lost = new AtomicLong();
    private final List<String> released = new ArrayList<>();

    /** True if the central server may have seen {@link #released}, and forgotten it since. */
    private boolean releaseRepeated;

    private long centralTime;
    private long centralTimeEndMs = Long.MIN_VALUE;
    private long busyEndMs = Long.MIN_VALUE;

    /**
     * Creates the delivery for the nodes of one machine.
     *
     * @param clockMs a monotonic clock
     * @param onLoss receives the number of events that the central server has lost
     */
    public KeyEventDelivery(
            List<KeyQueue> queues, String stream, Central central, LongSupplier clockMs, LongConsumer onLoss) {
        this.queues = queues;
        this.stream = stream;
        this.central = central;
        this.clockMs = clockMs;
        this.onLoss = onLoss;
    }

    @Override
    public Result deliverBatch() throws IOException {
        List<List<String>> keys = queues.stream().map(KeyQueue::refresh).toList();
        if (keys.stream().allMatch(List::isEmpty)) {
            if (!released.isEmpty()) {
                send(List.of());
            }
            return Result.NOTHING_QUEUED;
        }
        busyEndMs = clockMs.getAsLong() + BUSY_MS;
        int delivered = 0;
        RejectedException failure = null;
        for (int i = 0; i < queues.size(); i++) {
            try {
                delivered += keys.get(i).isEmpty() ? 0 : deliver(queues.get(i), keys.get(i));
            } catch (RejectedException e) { // one master must not hold up the others
                failure = queues.get(i).hasEvents() ? e : failure; // after a handover, the next master has them
            }
        }
        if (failure != null) {
            throw failure;
        }
        return delivered == 0 ? Result.NOTHING_QUEUED : pending() > 0 ? Result.FULL_BATCH : Result.SMALL_BATCH;
    }

    private int deliver(KeyQueue queue, List<String> keys) throws IOException {
        if (clockMs.getAsLong() >= centralTimeEndMs) {
            send(List.of());
        }
        List<KeyEvent> events = queue.read(keys);
        if (events.isEmpty() || !send(events)) {
            return 0;
        }
        released.addAll(queue.remove(events));
        return events.size();
    }

    /** Returns false if the batch was too old. */
    private boolean send(List<KeyEvent> events) throws IOException {
        List<byte[]> command = EventQueue.words(
                "EVAL",
                APPEND,
                "2",
                stream,
                OutboxSettings.cursorsKey(stream) + ":ids",
                Long.toString(centralTime),
                Integer.toString(released.size()));
        command.addAll(EventQueue.words(released.toArray(String[]::new)));
        for (KeyEvent event : events) {
            command.addAll(
                    EventQueue.words(event.id(), Integer.toString(event.fields().size())));
            command.addAll(event.fields());
        }
        boolean countsLosses = !releaseRepeated;
        releaseRepeated = !released.isEmpty();
        centralTimeEndMs = Long.MIN_VALUE;
        Reply reply = central.execute(command);
        centralTime = Long.parseLong(reply.at(0).text());
        centralTimeEndMs = clockMs.getAsLong() + TIME_LIFE_MS;
        released.clear();
        releaseRepeated = false;
        long missing = Long.parseLong(reply.at(2).text());
        if (countsLosses && missing > 0) {
            lost.addAndGet(missing);
            onLoss.accept(missing);
        }
        return reply.at(1).text().equals("1");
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
        return lost.get();
    }
}
