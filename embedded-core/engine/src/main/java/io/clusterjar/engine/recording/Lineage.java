package io.clusterjar.engine.recording;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replication history of a deployment, as a tree of terms. A term is the period in which one master writes under
 * one replication ID, and its parent is the data that the master held at its start. Unlike the two IDs that Redis
 * keeps, the tree survives restarts and any number of failovers. Thread-safe.
 */
public final class Lineage {
    static final int MAX_TERMS = 1024;
    static final int MAX_DISCARDS = 512;
    static final int MAX_HANDOVERS = 512;

    /** The factor by which {@link #extendLimits} raises the limits. */
    private static final int EXTENSION = 128;

    /**
     * One term.
     *
     * @param number higher than the number of the parent
     * @param root the first term that this one descends from
     */
    public record Term(int number, int root, String id, String node, Position parent, long startOffset, long startNs) {}

    /** The ways in which a node gives up its data. */
    public enum Event {
        CRASH,
        POWER_LOSS,
        SHUTDOWN,
        RESTART,
        RESYNC
    }

    /**
     * A moment at which a master, a former master or a replica with writes of its own gave up its data.
     *
     * @param source the master of a resync, or empty
     * @param before the node's copies before, in memory or on disk
     * @param after its copies afterwards
     */
    public record Discard(
            Event event, long atNs, String node, String source, List<Position> before, List<Position> after) {}

    /** By number. Never iterated. */
    private final Map<Integer, Term> terms = new HashMap<>();

    private final ArrayDeque<Discard> discards = new ArrayDeque<>();
    private final ArrayDeque<Handover> handovers = new ArrayDeque<>();
    private int lastNumber;
    private volatile int limitFactor = 1;

    /** Keeps enough history for the writes of a {@link WriteArchive}. */
    void extendLimits() {
        limitFactor = EXTENSION;
    }

    /** Appends an element, and evicts the oldest one at the limit. The caller guards the queue. */
    <T> void addBounded(ArrayDeque<T> queue, T element, int limit) {
        if (queue.size() >= limit * limitFactor) {
            queue.remove();
        }
        queue.add(element);
    }

    synchronized int begin(String id, String node, Position parent, long startOffset, long nowNs) {
        Term inherited = term(parent.term());
        int number = ++lastNumber;
        int root = inherited == null ? number : inherited.root;
        terms.put(number, new Term(number, root, id, node, parent, startOffset, nowNs));
        terms.remove(number - MAX_TERMS * limitFactor);
        return number;
    }

    /** Returns a term, or null if it does not exist or has been evicted. */
    public synchronized @Nullable Term term(int number) {
        return terms.get(number);
    }

    /** Returns the latest term with a replication ID, or null. */
    synchronized @Nullable Term termOf(@Nullable String id) {
        for (Term term = term(lastNumber); term != null; term = term(term.number - 1)) {
            if (term.id.equalsIgnoreCase(id)) {
                return term;
            }
        }
        return null;
    }

    /** Returns the position of an offset. After a partial resync, a replica may be behind the start of its term. */
    synchronized Position at(int number, long offset, long uncounted) {
        Term term = term(number);
        if (term == null || offset >= term.startOffset) {
            return new Position(number, offset + uncounted);
        }
        return term.parent.term() <= 0
                ? term.parent
                : at(term.parent.term(), offset, term.parent.mark() - term.startOffset);
    }

    /** Returns true if data at {@code data} includes the change that led to {@code change}, or if that is unknown. */
    public synchronized boolean contains(Position data, Position change) {
        Position at = data;
        while (at.term() > change.term()) {
            Term term = term(at.term());
            if (term == null) {
                return true;
            }
            at = term.parent;
        }
        return at.term() < 0 || at.term() == change.term() && at.mark() >= change.mark();
    }

    /** Like {@link #contains}, but also considers the {@link Deviations} of the data. */
    public boolean holds(Position data, Position write, long keyHash) {
        Deviations deviations = data.deviations();
        return write.isLocal()
                ? deviations.hasOverflowed() || deviations.replicaOf(write, keyHash) != null
                : contains(data, write) && deviations.replicaOf(write, keyHash) == null;
    }

    /** Returns true if the data is known to have every change of a span. */
    public boolean holdsAll(Position data, EvictedWrites.Span span) {
        return span.term() > 0
                && covers(span.term())
                && contains(data, new Position(span.term(), span.lastMark()))
                && !data.deviations().overlap(span);
    }

    /** Returns when a node first became a master of the write's data set without it, or {@link Long#MAX_VALUE}. */
    public synchronized long supersededNs(Position write, long keyHash) {
        Term own = term(write.term());
        for (Term later = term(write.term() + 1); own != null && later != null; later = term(later.number + 1)) {
            if (later.root == own.root && !holds(later.parent, write, keyHash)) {
                return later.startNs;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns the last time up to {@code atNs} at which a term began, or {@link Long#MIN_VALUE}. */
    public synchronized long lastStartNs(long atNs) {
        Term term = term(lastNumber);
        while (term != null && term.startNs > atNs) {
            term = term(term.number - 1);
        }
        return term == null ? Long.MIN_VALUE : term.startNs;
    }

    /** Returns true if all terms that began after the given one are still known. */
    public synchronized boolean covers(int number) {
        return number == Position.LOCAL_TERM || lastNumber - number <= terms.size();
    }

    synchronized void add(Discard discard) {
        addBounded(discards, discard, MAX_DISCARDS);
    }

    synchronized int lastTerm() {
        return lastNumber;
    }

    synchronized void add(Handover handover) {
        addBounded(handovers, handover, MAX_HANDOVERS);
    }

    /** Forgets that a node replaced a master, because it follows that master again in the same term. */
    synchronized void revokePromotion(String node, Term followed) {
        handovers.removeIf(handover -> handover.kind() == Handover.Kind.FORCED
                && handover.successor().equals(node)
                && handover.master().equals(followed.node)
                && handover.lastTerm() >= followed.number);
    }

    /** Returns the latest handovers, oldest first. */
    public synchronized List<Handover> handovers() {
        return List.copyOf(handovers);
    }

    /** Returns the node that has replaced a master since that master's own promotion, or null. */
    synchronized @Nullable String successorOf(String master) {
        String successor = null;
        for (Handover handover : handovers) {
            if (handover.kind() != Handover.Kind.RESTART && handover.master().equals(master)) {
                successor = handover.successor();
            } else if (handover.kind() != Handover.Kind.RESTART
                    && handover.successor().equals(master)) {
                successor = null;
            }
        }
        return successor;
    }

    /** Returns the latest discards, oldest first. */
    public synchronized List<Discard> discards() {
        return List.copyOf(discards);
    }

    synchronized void clearEvents() {
        discards.clear();
        handovers.clear();
    }
}
