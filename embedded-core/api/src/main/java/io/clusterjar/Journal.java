package io.clusterjar;

import io.clusterjar.engine.intercept.JournalBuffer;
import io.clusterjar.engine.intercept.JournalRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A record of client requests and their replies, created by {@link RedisDeployment#journal()}.
 *
 * <pre>{@code
 * try (Journal journal = cluster.journal()) {
 *     service.checkOut("cart:42");
 *     assertEquals(1, journal.requests(command("GET").key("cart:42")).size());
 * }
 * }</pre>
 *
 * <p>For AssertJ, use {@code io.clusterjar.assertj.ClusterAssertions.assertThat(journal)}.
 *
 * <p>A request is recorded when its reply is ready. {@link #waiting} returns pending requests, and {@link #received}
 * returns both pending and completed ones. Requests from replicas and {@link ClusterNode#execute} are not recorded. The
 * journal keeps the last 65,536 entries, up to 32 MB. It is thread-safe and remains readable after it is closed.
 *
 * @since 0.1.0
 */
public final class Journal implements AutoCloseable {
    private final RedisDeployment deployment;
    private final JournalBuffer log;
    private final boolean permanent;
    private volatile boolean closed;
    /** Requests that were already pending when the journal was started or cleared. */
    private volatile Set<RequestId> pendingAtStart = Set.of();

    /** The identity of a pending request. */
    private record RequestId(String node, long connection, long atNs) {
        static RequestId of(JournalEntry pending) {
            JournalRecord exchange = pending.exchange();
            return new RequestId(exchange.node(), exchange.connection(), exchange.arrivalNs());
        }
    }

    /** Starts recording. A standing journal cannot be closed and ends with its deployment. */
    Journal(RedisDeployment deployment, boolean permanent) {
        this.deployment = deployment;
        this.permanent = permanent;
        this.log = new JournalBuffer();
        deployment.internal().atSafepoint(() -> {
            deployment.internal().launcher().requests().startJournal(log, this);
            if (!permanent) { // a standing journal starts before any client connects
                recordPendingRequests();
            }
        });
    }

    private void recordPendingRequests() {
        pendingAtStart = waiting().stream().map(RequestId::of).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the completed client requests, oldest first. */
    public List<JournalEntry> requests() {
        return requests(RequestPattern.anyRequest());
    }

    /**
     * Returns the completed client requests that match, oldest first. {@link RequestPattern#nth} and
     * {@link RequestPattern#first} select among the matches. Patterns see the truncated {@link JournalEntry#arguments}.
     */
    public List<JournalEntry> requests(RequestPattern pattern) {
        return find(pattern, true);
    }

    /** Returns the matching commands that transactions and scripts ran, oldest first. */
    public List<JournalEntry> calls(RequestPattern pattern) {
        return find(pattern, false);
    }

    private List<JournalEntry> find(RequestPattern pattern, boolean fromClients) {
        Objects.requireNonNull(pattern, "pattern");
        pattern.requireIn(deployment);
        return pattern.among(completed(fromClients));
    }

    private List<JournalEntry> completed(boolean fromClients) {
        List<JournalEntry> found = new ArrayList<>();
        for (JournalRecord exchange : log.all()) {
            if (fromClients == (exchange.source() == JournalRecord.Source.CLIENT)) {
                found.add(new JournalEntry(deployment, exchange));
            }
        }
        return found;
    }

    /**
     * Returns the matching client requests, completed or pending, in order of arrival. Requests that were already
     * pending when the journal was started or cleared are excluded.
     */
    public List<JournalEntry> received(RequestPattern pattern) {
        Objects.requireNonNull(pattern, "pattern");
        pattern.requireIn(deployment);
        List<JournalEntry> all = new ArrayList<>();
        // Read both lists at one safepoint, so that no request is missed or duplicated.
        boolean open = deployment.internal().launcher().ifOpen(() -> {
            all.addAll(completed(true));
            all.addAll(waiting());
        });
        if (!open) {
            all.addAll(completed(true));
        }
        all.removeIf(entry -> pendingAtStart.contains(RequestId.of(entry)));
        all.sort(Comparator.comparingLong(entry -> entry.exchange().arrivalNs()));
        return pattern.among(all);
    }

    /**
     * Returns all entries, oldest first. The commands that a transaction or script ran precede its own entry.
     * {@link JournalEntry#source} distinguishes them from client requests.
     */
    public List<JournalEntry> entries() {
        return log.all().stream()
                .map(exchange -> new JournalEntry(deployment, exchange))
                .toList();
    }

    /**
     * Returns the requests that have no reply yet, such as a blocked {@code BLPOP}, ordered by node.
     * {@link JournalEntry#took} returns the time waited so far. The list is empty once the journal is closed.
     */
    public List<JournalEntry> waiting() {
        List<JournalEntry> found = new ArrayList<>();
        if (!closed) {
            deployment.internal().launcher().ifOpen(() -> {
                for (ClusterNode node : deployment.nodes()) {
                    if (node.isRunning()) {
                        for (JournalRecord exchange :
                                node.managedNode().redisNode().pendingRequests()) {
                            found.add(new JournalEntry(deployment, exchange, true));
                        }
                    }
                }
            });
        }
        return found;
    }

    /** Returns the number of entries that were dropped because the journal was full. */
    public long droppedCount() {
        return log.dropped();
    }

    /** Returns the deployment whose requests are recorded. */
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Removes all entries. */
    public void clear() {
        recordPendingRequests();
        log.clear();
    }

    /**
     * Adds every subsequent request to the {@link Timeline} as well.
     *
     * @return this journal
     */
    public Journal showInTimeline() {
        deployment.internal().checkOpen();
        log.setListener(this::addToTimeline);
        return this;
    }

    /** An instance method, so that the listener keeps this journal from being garbage-collected. */
    private void addToTimeline(JournalRecord exchange) {
        deployment.internal().launcher().requests().addToTimeline(exchange);
    }

    /**
     * Stops recording; the entries remain readable. Has no effect if the journal is already closed or was enabled on
     * the builder.
     */
    @Override
    public void close() {
        if (!permanent) {
            closed = true;
            deployment.internal().launcher().requests().stopJournal(log);
        }
    }

    /** Returns all entries, one per line. */
    @Override
    public String toString() {
        return entries().stream().map(entry -> entry + "\n").collect(Collectors.joining());
    }
}
