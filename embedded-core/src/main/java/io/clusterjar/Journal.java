package io.clusterjar;

import io.clusterjar.requests.Exchange;
import io.clusterjar.requests.ExchangeLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What clients asked the nodes, and what these answered, from {@link RedisDeployment#journal()}.
 *
 * <pre>{@code
 * try (Journal journal = cluster.journal()) {
 *     service.checkOut("cart:42");
 *     assertEquals(1, journal.requests(command("GET").key("cart:42")).size());
 * }
 * }</pre>
 *
 * <p>With AssertJ there is {@code io.clusterjar.assertj.ClusterAssertions.assertThat(journal)}, whose messages tell what
 * was received instead.
 *
 * <p>A request is written down when it has its reply; those that have none yet tells {@link #waiting}, and both
 * {@link #received}. Those of replicas, and what tests ask by {@link ClusterNode#execute}, are nobody's here. The last
 * 65,536 are kept, or fewer when they take 32 MB. Any thread may use it, also when it is closed.
 *
 * @since 0.1.0
 */
public final class Journal implements AutoCloseable {
    private final RedisDeployment deployment;
    private final ExchangeLog log;
    private final boolean standing;
    private volatile boolean closed;
    /** What had no reply yet when this began, or was cleared: that was asked before. */
    private volatile Set<Earlier> earlier = Set.of();

    /** By what a request is known again that waits. */
    private record Earlier(String node, long connection, long atNs) {
        static Earlier of(JournalEntry waiting) {
            Exchange exchange = waiting.exchange();
            return new Earlier(exchange.node(), exchange.connection(), exchange.atNs());
        }
    }

    /** A journal that begins now; a standing one ends with its deployment. */
    Journal(RedisDeployment deployment, boolean standing) {
        this.deployment = deployment;
        this.standing = standing;
        this.log = new ExchangeLog();
        Behind.atSafepoint(deployment.launcher(), () -> {
            deployment.launcher().requests().begin(log, this);
            if (!standing) { // one that stands begins before there are clients
                noteEarlier();
            }
        });
    }

    private void noteEarlier() {
        earlier = waiting().stream().map(Earlier::of).collect(Collectors.toUnmodifiableSet());
    }

    /** What clients asked, oldest first. */
    public List<JournalEntry> requests() {
        return requests(RequestPattern.anyRequest());
    }

    /**
     * What clients asked that matches, oldest first. {@link RequestPattern#nth} and {@link RequestPattern#first} choose
     * among those that match. Patterns look at what is kept of a request, as {@link JournalEntry#words} says it.
     */
    public List<JournalEntry> requests(RequestPattern pattern) {
        return found(pattern, true);
    }

    /** What transactions and scripts ran that matches, oldest first. */
    public List<JournalEntry> calls(RequestPattern pattern) {
        return found(pattern, false);
    }

    private List<JournalEntry> found(RequestPattern pattern, boolean ofClients) {
        Objects.requireNonNull(pattern, "pattern");
        pattern.requireIn(deployment);
        return pattern.among(answered(ofClients));
    }

    private List<JournalEntry> answered(boolean ofClients) {
        List<JournalEntry> found = new ArrayList<>();
        for (Exchange exchange : log.all()) {
            if (ofClients == (exchange.source() == Exchange.Source.CLIENT)) {
                found.add(new JournalEntry(deployment, exchange));
            }
        }
        return found;
    }

    /**
     * What clients asked that matches, whether it has its reply or still waits for it, in the order in which it came: a
     * {@code BLPOP} that nobody has answered was asked, too. Without those that waited already when this journal began, or
     * was cleared.
     */
    public List<JournalEntry> received(RequestPattern pattern) {
        Objects.requireNonNull(pattern, "pattern");
        pattern.requireIn(deployment);
        List<JournalEntry> all = new ArrayList<>();
        // At one moment, so that none is missed or told twice.
        boolean live = deployment.launcher().ifOpen(() -> {
            all.addAll(answered(true));
            all.addAll(waiting());
        });
        if (!live) {
            all.addAll(answered(true));
        }
        all.removeIf(entry -> earlier.contains(Earlier.of(entry)));
        all.sort(Comparator.comparingLong(entry -> entry.exchange().atNs()));
        return pattern.among(all);
    }

    /**
     * All that the nodes ran or refused, oldest first: the requests of clients, and before each {@code EXEC} and each
     * call of a script what it ran; {@link JournalEntry#source} tells them apart.
     */
    public List<JournalEntry> entries() {
        return log.all().stream()
                .map(exchange -> new JournalEntry(deployment, exchange))
                .toList();
    }

    /**
     * The requests that have no reply yet, by node, such as a {@code BLPOP} that waits, and will wait for ever if nobody
     * pushes; {@link JournalEntry#took} tells for how long. None when the journal is closed.
     */
    public List<JournalEntry> waiting() {
        List<JournalEntry> found = new ArrayList<>();
        if (!closed) {
            deployment.launcher().ifOpen(() -> {
                for (ClusterNode node : deployment.nodes()) {
                    if (node.isRunning()) {
                        for (Exchange exchange : node.member().node().waitingRequests()) {
                            found.add(new JournalEntry(deployment, exchange, true));
                        }
                    }
                }
            });
        }
        return found;
    }

    /** The last entries, so many at most, and those that wait, a line each. */
    List<String> lastLines(int count) {
        List<JournalEntry> all = entries();
        return Stream.concat(all.subList(Math.max(0, all.size() - count), all.size()).stream(), waiting().stream())
                .map(JournalEntry::toString)
                .toList();
    }

    /**
     * Returns the number of entries that were dropped because the journal was full.
     */
    public long droppedCount() {
        return log.forgotten();
    }

    /**
     * Same as {@link #droppedCount}.
     *
     * @deprecated Use {@link #droppedCount}.
     */
    @Deprecated(since = "0.1.0")
    public long forgotten() {
        return droppedCount();
    }

    /** Whose nodes it tells of. */
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Forgets what was asked so far. */
    public void clear() {
        noteEarlier();
        log.clear();
    }

    /** Has each request from now on in the {@link Timeline}, too. */
    public Journal showInTimeline() {
        deployment.checkOpen();
        log.listener(this::show);
        return this;
    }

    /** Not the deployment's own: so the journal is not forgotten while it is shown, though nobody may hold it. */
    private void show(Exchange exchange) {
        deployment.launcher().requests().show(exchange);
    }

    /**
     * Ends it; what it has stays readable. One of a deployment that was started with a journal goes on. Closing twice is
     * fine.
     */
    @Override
    public void close() {
        if (!standing) {
            closed = true;
            deployment.launcher().requests().end(log);
        }
    }

    /** All entries, a line each. */
    @Override
    public String toString() {
        return entries().stream().map(entry -> entry + "\n").collect(Collectors.joining());
    }
}
