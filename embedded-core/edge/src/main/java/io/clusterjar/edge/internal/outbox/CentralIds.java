package io.clusterjar.edge.internal.outbox;

import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The central record of the events that were stored beside keys. After a failover or a resize, another machine can send
 * the same event, so the central server keeps the ID of each in a sorted set. Used by one thread.
 *
 * <p>An ID is <em>released</em> once the deletion of its event is confirmed, and is forgotten {@link #WINDOW_SECONDS}
 * later. A batch carries a central time from before its events were confirmed to be queued, and is refused once that
 * time is as old. A machine that stalls with a batch can therefore never repeat an event whose ID is forgotten.
 *
 * <p>The set also has the count of each sender, which rises with the events. A count below an acknowledged one proves
 * that the server has lost events, and it then accepts no new ones from a machine that knows of that count.
 */
final class CentralIds implements Redelivery.Target {
    static final int WINDOW_SECONDS = 60;
    /** The time for which the ID of an event that was never released is kept, and the count of a sender. */
    static final int MAX_AGE_SECONDS = 400 * 86_400;
    /** The time for which the ID of an event that was sent again is kept. It may still be queued, or in another batch. */
    static final int RESENT_SECONDS = 7 * 86_400;

    private static final long TIME_LIFE_MS = WINDOW_SECONDS * 1000L / 3;

    /**
     * The arguments are the batch's time, or -1 if it is sent again, its sender, that sender's count after it, the number
     * of released IDs, those IDs, the number of senders, each with the count that it must have, and then for each event
     * its ID, the number of its words, and the words. The reply has the time, 1 if the batch was accepted, and the count
     * of each of those senders.
     *
     * <p>The score of an ID is the time from which its window runs. That time, {@code clock}, only follows the forward
     * steps of the server's clock, by at most an hour at once. The score of a sender is its count, plus 2^36 for each
     * day until its last batch. The script always writes, so that a following WAIT also covers a batch that arrived on
     * an earlier connection.
     */
    private static final String APPEND = """
            local stream, ids = KEYS[1], KEYS[2]
            local wall = tonumber(redis.call('TIME')[1])
            local step = wall - (tonumber(redis.call('ZSCORE', ids, 'wall')) or wall)
            local now = (tonumber(redis.call('ZSCORE', ids, 'clock')) or 0) + math.max(0, math.min(step, 3600))
            redis.call('ZADD', ids, now + 1, 'clock')
            local at = 5 + tonumber(ARGV[4])
            for i = 5, at - 1 do redis.call('ZADD', ids, 'XX', now, ARGV[i]) end
            redis.call('ZREMRANGEBYSCORE', ids, '-inf', '(' .. (now - WINDOW))
            redis.call('ZADD', ids, now, 'clock', wall, 'wall')
            local unit = 68719476736
            local function score(time, count) return string.format('%.0f', (1 + math.floor(time / 86400)) * unit + count) end
            local function countOf(sender) return (tonumber(redis.call('ZSCORE', ids, 'sender:' .. sender)) or 0) % unit end
            redis.call('ZREMRANGEBYSCORE', ids, score(0, 0), '(' .. score(now - MAX_AGE, 0))
            local time = tonumber(ARGV[1])
            local again = time < 0
            local reply = {now, (again or (time >= now - WINDOW and time <= now)) and 1 or 0}
            for i = 1, tonumber(ARGV[at]) do
              local count, needed = countOf(ARGV[at + 2 * i - 1]), tonumber(ARGV[at + 2 * i])
              if count < needed or (again and count > needed) then reply[2] = 0 end
              reply[2 + i] = count
            end
            if reply[2] == 0 then return reply end
            at = at + 1 + 2 * tonumber(ARGV[at])
            while at <= #ARGV do
              local last = at + 1 + tonumber(ARGV[at + 1])
              if not redis.call('ZSCORE', ids, ARGV[at]) then
                redis.call('XADD', stream, '*', unpack(ARGV, at + 2, last))
                redis.call('ZADD', ids, now + (again and RESENT or MAX_AGE), ARGV[at])
              end
              at = last + 1
            end
            if tonumber(ARGV[3]) > countOf(ARGV[2]) then
              redis.call('ZADD', ids, score(now, tonumber(ARGV[3])), 'sender:' .. ARGV[2])
            end
            return reply
            """.replace("WINDOW", Integer.toString(WINDOW_SECONDS))
            .replace("RESENT", Integer.toString(RESENT_SECONDS))
            .replace("MAX_AGE", Integer.toString(MAX_AGE_SECONDS));

    private static final long AGAIN = -1;
    private static final DeliveredBatch NOTHING = DeliveredBatch.empty("", Cursor.START);

    private final String stream;
    private final KeyEventDelivery.Central central;
    private final LongSupplier clockMs;
    private final List<String> released = new ArrayList<>();
    private long time;
    private long timeEndMs = Long.MIN_VALUE;

    CentralIds(String stream, KeyEventDelivery.Central central, LongSupplier clockMs) {
        this.stream = stream;
        this.central = central;
        this.clockMs = clockMs;
    }

    /** Releases IDs with the next call. */
    void release(List<String> ids) {
        released.addAll(ids);
    }

    void sendReleases() throws IOException {
        if (!released.isEmpty()) {
            call(time, NOTHING, Map.of());
        }
    }

    /** Must precede the reading of the events of a batch. */
    void refreshTime() throws IOException {
        if (clockMs.getAsLong() >= timeEndMs) {
            call(time, NOTHING, Map.of());
        }
    }

    /** Appends new events. Returns false if the batch was too old, or a count is below that in {@code known}. */
    boolean append(DeliveredBatch batch, Map<String, Cursor> known) throws IOException {
        return call(time, batch, known).at(1).text().equals("1");
    }

    @Override
    public Map<String, Cursor> read(Map<String, Cursor> known) throws IOException {
        Reply reply = call(time, NOTHING, known);
        Map<String, Cursor> stored = new HashMap<>();
        for (String sender : known.keySet()) {
            stored.put(
                    sender, Cursor.at(Long.parseLong(reply.at(2 + stored.size()).text())));
        }
        return stored;
    }

    @Override
    public boolean resend(Cursor stored, DeliveredBatch batch) throws IOException {
        return call(AGAIN, batch, Map.of(batch.sender(), stored)).at(1).text().equals("1");
    }

    private Reply call(long batchTime, DeliveredBatch batch, Map<String, Cursor> needed) throws IOException {
        List<byte[]> command = EventQueue.words(
                "EVAL",
                APPEND,
                "2",
                stream,
                OutboxSettings.cursorsKey(stream) + ":ids",
                Long.toString(batchTime),
                batch.sender(),
                Long.toString(batch.end().count()),
                Integer.toString(released.size()));
        command.addAll(EventQueue.words(released.toArray(String[]::new)));
        command.addAll(EventQueue.words(Integer.toString(needed.size())));
        needed.forEach((sender, cursor) -> command.addAll(EventQueue.words(sender, Long.toString(cursor.count()))));
        for (Event event : batch.events()) {
            command.addAll(
                    EventQueue.words(event.id(), Integer.toString(event.fields().size())));
            command.addAll(event.fields());
        }
        timeEndMs = Long.MIN_VALUE;
        Reply reply = batch.end().count() == 0 ? central.query(command) : central.execute(command);
        time = Long.parseLong(reply.at(0).text());
        timeEndMs = clockMs.getAsLong() + TIME_LIFE_MS;
        released.clear();
        return reply;
    }
}
