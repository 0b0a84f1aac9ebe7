package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.edge.OutboxFullException;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.util.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The undelivered events, on a node with {@code appendfsync always}. Thread-safe: one lock guards all state.
 *
 * <pre>
 * events          stream  the events
 * outbox:state    hash    sender: the current sender; last-sender, last-cursor: the last confirmed delivery;
 *                         central-nodes: the addresses of the central cluster
 * outbox:senders  list    "LAST-ID SENDER" of each earlier sender that still has events, oldest first
 * </pre>
 */
final class EventQueue implements AutoCloseable {
    static final String EVENTS = "events";
    private static final String STATE = "outbox:state";
    private static final String SENDERS = "outbox:senders";
    private static final String CENTRAL_NODES = "central-nodes";

    /** XDEL comes first, because a script that has written may go on writing when memory is short. */
    private static final String REMOVE = """
            redis.call('XDEL', KEYS[1], '0-0', unpack(ARGV, 4))
            redis.call('HSET', KEYS[2], 'last-sender', ARGV[1], 'last-cursor', ARGV[2])
            redis.call('LTRIM', KEYS[3], ARGV[3], -1)
            """;

    /** The node that stores the queue. */
    interface Storage {
        /** Returns the node, or throws a {@link ClusterjarException} if it cannot start. */
        ClusterNode node();

        /** Returns how often the node has started after damage. It does not block. */
        int losses();

        /** Returns the number of undelivered events that the last damage has cost, given those that precede it. */
        long countDamaged(long intactEvents);
    }

    private final Storage source;
    private final OutboxSettings settings;
    /** Fair, so that busy writers do not starve the forwarder. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Condition removal = lock.newCondition();
    private @Nullable LocalClient connection;
    /** Empty until the queue has been opened. */
    private String sender = "";

    private int knownLosses;
    private final AtomicLong lostToDamage = new AtomicLong();
    /** Set after a failed request, whose effect is unknown. The next call counts the events again. */
    private boolean stale = true;

    private boolean closed;
    private volatile long lengthBytes;
    private long removed;
    /** The ID of the last event that the central server has confirmed. Damage can bring earlier ones back. */
    private String deliveredId = "0-0";
    /** The number of events after {@link #deliveredId}. */
    private long undelivered;

    private volatile long size;

    EventQueue(Storage source, OutboxSettings settings) {
        this.source = source;
        this.settings = settings;
    }

    /** Opens the queue as a new sender. After a failure, every later call tries that again. */
    void open() {
        locked(() -> sender);
    }

    /** Gives {@code nodes} the addresses that an earlier start has learned. */
    void restore(CentralNodes nodes) {
        nodes.restore(locked(() -> state(CENTRAL_NODES)));
    }

    /** Stores the addresses if they have changed. */
    void store(CentralNodes nodes) {
        String text = nodes.text();
        locked(() -> nodes.isLearned()
                && !text.equals(state(CENTRAL_NODES))
                && client().execute("HSET", STATE, CENTRAL_NODES, text) != null);
    }

    private QueueStream stream() {
        return new QueueStream(client());
    }

    private LocalClient client() {
        return Objects.requireNonNull(connection);
    }

    /** Ends the previous sender at the last queued event. */
    private void beginSender(String lastId) {
        String previous = (String) client().execute("HGET", STATE, "sender");
        String lastEnded = (String) client().execute("LINDEX", SENDERS, "-1");
        if (size > 0 && (lastEnded == null || Event.compareIds(lastId, lastIdOf(lastEnded)) > 0)) {
            client().execute("RPUSH", SENDERS, lastId + " " + (previous != null ? previous : newSender()));
        }
        String next = newSender();
        client().execute("HSET", STATE, "sender", next);
        sender = next;
    }

    private static String newSender() {
        return UUID.randomUUID().toString();
    }

    private static String lastIdOf(String endedSender) {
        return endedSender.substring(0, endedSender.indexOf(' '));
    }

    /** Measures the queue, and returns its last ID. */
    private String count() {
        long events = 0;
        long bytes = 0;
        long later = 0;
        String lastId = "0-0";
        for (List<Event> page = stream().page(lastId, "+");
                !page.isEmpty();
                page = stream().page(lastId, "+")) {
            for (Event event : page) {
                events++;
                later += Event.compareIds(event.id(), deliveredId) > 0 ? 1 : 0;
                bytes += event.lengthBytes();
                lastId = event.id();
            }
        }
        size = events;
        undelivered = later;
        lengthBytes = bytes;
        return lastId;
    }

    static List<byte[]> words(String... words) {
        List<byte[]> bytes = new ArrayList<>();
        for (String word : words) {
            bytes.add(Bytes.utf8(word));
        }
        return bytes;
    }

    /** Returns the number of events. It does not block. */
    long size() {
        return size;
    }

    /** Returns the length of their names and values. It does not block. */
    long lengthBytes() {
        return lengthBytes;
    }

    /**
     * Appends events with one fsync, and returns the failures by the index of their event. An event with an {@link
     * UncheckedIOException} may have been stored.
     */
    Map<Integer, RuntimeException> addAll(List<List<byte[]>> events) {
        Map<Integer, RuntimeException> failures = new HashMap<>();
        List<Integer> sent = new ArrayList<>();
        try {
            locked(() -> store(events, sent, failures));
        } catch (ClusterjarException e) {
            RuntimeException unknown =
                    new UncheckedIOException(e.getMessage() + ". The event may still be delivered", new IOException(e));
            for (int i = 0; i < events.size(); i++) {
                failures.putIfAbsent(i, sent.contains(i) ? unknown : e);
            }
        }
        return failures;
    }

    private long store(List<List<byte[]>> events, List<Integer> sent, Map<Integer, RuntimeException> failures) {
        List<Integer> accepted = new ArrayList<>();
        long acceptedBytes = 0;
        for (int i = 0; i < events.size(); i++) {
            long eventBytes = Event.lengthBytes(events.get(i));
            if (size + accepted.size() >= settings.maxEvents()
                    || eventBytes > settings.maxBytes() - lengthBytes - acceptedBytes) {
                failures.put(
                        i,
                        full("Its limit is " + settings.maxEvents() + " events and " + settings.maxBytes()
                                + " bytes. Restore the link to " + settings.central() + ", or raise outboxLimit(..)"));
            } else {
                accepted.add(i);
                acceptedBytes += eventBytes;
            }
        }
        if (accepted.isEmpty()) {
            return size;
        }
        try {
            stream().append(accepted.stream().map(events::get).toList(), () -> sent.addAll(accepted));
        } catch (RedisErrorException e) {
            sent.clear();
            String error = String.valueOf(e.getMessage());
            if (error.contains(EventKeys.FULL)) {
                throw full(EventKeys.DISK_FULL);
            }
            throw error.contains("OOM ") ? full("The heap is nearly exhausted. Raise -Xmx") : e;
        }
        setLengthBytes(lengthBytes + acceptedBytes);
        undelivered += accepted.size();
        return setSize(size + accepted.size());
    }

    private void setLengthBytes(long bytes) {
        lengthBytes = Math.max(0, bytes);
    }

    private long setSize(long events) {
        size = events;
        return events;
    }

    private OutboxFullException full(String advice) {
        return new OutboxFullException("The outbox for " + settings.stream() + " is full with " + size + " events and "
                + lengthBytes + " bytes. " + advice);
    }

    /** Returns the oldest events, or none. Until they are removed, each call returns at least the same events. */
    Optional<Batch> nextBatch() {
        return locked(() -> {
            if (setSize(stream().length()) == 0) {
                return Optional.empty();
            }
            String ended = (String) client().execute("LINDEX", SENDERS, "0");
            List<Event> events = stream().oldest(ended == null ? "+" : lastIdOf(ended));
            while (ended != null && events.isEmpty()) { // a client of the node has deleted the events
                client().execute("LPOP", SENDERS);
                ended = (String) client().execute("LINDEX", SENDERS, "0");
                events = stream().oldest(ended == null ? "+" : lastIdOf(ended));
            }
            String owner = ended == null ? sender : ended.substring(ended.indexOf(' ') + 1);
            return events.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Batch(
                            owner, ended == null, events, state("last-sender"), Cursor.parse(state("last-cursor"))));
        });
    }

    private String state(String field) {
        return Objects.toString(client().execute("HGET", STATE, field), "");
    }

    /** Deletes the first {@code count} events of a batch, and records the central cursor of its sender. */
    void remove(Batch batch, int count, Cursor cursor) {
        List<Event> events = batch.events().subList(0, count);
        locked(() -> {
            for (Event event : events) {
                if (Event.compareIds(event.id(), deliveredId) > 0) {
                    deliveredId = event.id();
                    undelivered--;
                }
            }
            String ended = (String) client().execute("LINDEX", SENDERS, "0");
            boolean endsSender = ended != null
                    && count > 0
                    && lastIdOf(ended).equals(events.get(count - 1).id());
            List<byte[]> command = words(
                    "EVAL", REMOVE, "3", EVENTS, STATE, SENDERS, batch.sender(), cursor.text(), endsSender ? "1" : "0");
            events.forEach(event -> command.add(Bytes.utf8(event.id())));
            client().executeBytes(command.toArray(byte[][]::new));
            for (Event event : events) {
                setLengthBytes(lengthBytes - event.lengthBytes());
            }
            removed += count;
            removal.signalAll();
            return setSize(stream().length());
        });
    }

    /** Moves the remaining events of a batch's sender to a new sender, so that all of them are sent. */
    void replaceSender(Batch batch) {
        String replacement = newSender();
        locked(() -> {
            if (batch.isCurrent()) {
                client().execute("HSET", STATE, "sender", replacement);
                sender = replacement;
            } else {
                String ended = (String) Objects.requireNonNull(client().execute("LINDEX", SENDERS, "0"));
                client().execute("LSET", SENDERS, "0", lastIdOf(ended) + " " + replacement);
            }
            return replacement;
        });
    }

    /** Returns the events that were in files which the node has set aside since the last call. */
    long takeLostToDamage() {
        return lostToDamage.getAndSet(0);
    }

    /** Waits until the events that are queued now have been removed. Returns false after a timeout, a close or damage. */
    boolean awaitRemoval(Duration timeout) throws InterruptedException {
        long leftNs = TimeUnit.NANOSECONDS.convert(timeout);
        lock.lockInterruptibly();
        try {
            int losses = source.losses();
            while (sender.isEmpty()) { // the number of events is unknown
                if (closed || leftNs <= 0) {
                    return false;
                }
                leftNs = removal.awaitNanos(leftNs);
            }
            long target = removed + size;
            while (removed < target && size > 0) {
                if (closed || leftNs <= 0) {
                    return false;
                }
                leftNs = removal.awaitNanos(leftNs);
            }
            return losses == source.losses();
        } finally {
            lock.unlock();
        }
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            if (closed) {
                throw new ClusterjarException("The outbox for " + settings.stream() + " is closed");
            }
            return runOrMarkStale(action);
        } finally {
            lock.unlock();
        }
    }

    private <T> T runOrMarkStale(Supplier<T> action) {
        try {
            if (stale || knownLosses != source.losses()) {
                recover();
            }
            return action.get();
        } catch (OutboxFullException e) {
            throw e;
        } catch (RuntimeException e) {
            stale = true;
            throw new ClusterjarException(
                    "The storage of the outbox for " + settings.stream() + " failed: " + e.getMessage(), e);
        } catch (Error e) {
            stale = true;
            throw e;
        }
    }

    /** Reconnects and reads what the disk holds. The node stops after a disk error, and its supervisor restarts it. */
    private void recover() {
        disconnect();
        connection = source.node().client();
        int losses = source.losses();
        long before = undelivered;
        String lastId = count();
        long missing = sender.isEmpty() && losses != knownLosses ? source.countDamaged(size) : before - undelivered;
        lostToDamage.addAndGet(Math.max(0, missing));
        // The report of the damage can come later. The sender ends, because the central server may have its lost
        // events.
        boolean isDamaged = missing > 0 || size > undelivered || losses != knownLosses;
        knownLosses = losses;
        if (sender.isEmpty() || !sender.equals(state("sender")) || isDamaged) {
            if (state("sender").isEmpty()) {
                deliveredId = "0-0";
            }
            beginSender(lastId);
        }
        stale = false;
        removal.signalAll();
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            removal.signalAll();
            disconnect();
        } finally {
            lock.unlock();
        }
    }
}
