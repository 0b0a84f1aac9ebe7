package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.recording.RecordedRequest.Delivery;
import io.clusterjar.internal.findings.Repetition.Connection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds retries that executed a non-idempotent command again. A client loses a connection with the reply, and soon
 * sends the same command on another connection, which had not sent it before. The retry may run first, if a fault has
 * delayed the original. Both executions must have survived.
 */
final class DuplicateSearch {
    /** The time for a retry on a pooled connection, from the loss of the reply or from the end of an outage. */
    static final long POOLED_WINDOW_NS = 5_000_000_000L;

    /** The same for a new connection, or one to another node. */
    static final long RECONNECT_WINDOW_NS = 60_000_000_000L;

    /** A node may notice a closed connection this much later than the retry. */
    private static final long TOLERANCE_NS = 20_000_000;

    private final LongUnaryOperator lastRecoveryNs;
    private final Map<Connection, Long> firstRequestNs = new HashMap<>();
    private final List<RecordedRequest> unanswered = new ArrayList<>();
    /** By signature and connection, the executions that have not been identified as retries. */
    private final Map<String, Map<Connection, ArrayDeque<RecordedRequest>>> executions = new HashMap<>();

    private DuplicateSearch(LongUnaryOperator lastRecoveryNs) {
        this.lastRecoveryNs = lastRecoveryNs;
    }

    /**
     * Returns each original followed by its retries, in the order in which the first replies were lost.
     *
     * @param lastRecoveryNs returns the last end of an outage up to a time, or {@link Long#MIN_VALUE}
     */
    static List<List<RecordedRequest>> find(
            List<RecordedRequest> requests, Predicate<RecordedRequest> survives, LongUnaryOperator lastRecoveryNs) {
        DuplicateSearch search = new DuplicateSearch(lastRecoveryNs);
        search.index(requests, survives);
        List<List<RecordedRequest>> found = new ArrayList<>();
        IdentityHashMap<RecordedRequest, List<RecordedRequest>> byLastRetry = new IdentityHashMap<>();
        Set<RecordedRequest> originals = Collections.newSetFromMap(new IdentityHashMap<>());
        for (RecordedRequest first : search.unanswered) {
            originals.add(first);
            RecordedRequest retry = search.takeRetry(first, originals);
            if (retry != null) {
                List<RecordedRequest> attempts = byLastRetry.remove(first);
                if (attempts == null) {
                    attempts = new ArrayList<>(List.of(first));
                    found.add(attempts);
                }
                attempts.add(retry);
                byLastRetry.put(retry, attempts);
            }
        }
        return found;
    }

    private void index(List<RecordedRequest> requests, Predicate<RecordedRequest> survives) {
        for (RecordedRequest request : requests) {
            if (isUnanswered(request) && matters(request) && survives.test(request)) {
                unanswered.add(request);
                executions.putIfAbsent(Repetition.signature(request), new LinkedHashMap<>());
            }
        }
        unanswered.sort(Comparator.comparingLong(DuplicateSearch::lostNs));
        for (RecordedRequest request : unanswered.isEmpty() ? List.<RecordedRequest>of() : requests) {
            firstRequestNs.putIfAbsent(Connection.of(request), request.atNs());
            var same = matters(request) ? executions.get(Repetition.signature(request)) : null;
            if (same != null && survives.test(request)) {
                same.computeIfAbsent(Connection.of(request), _ -> new ArrayDeque<>())
                        .add(request);
            }
        }
    }

    private static boolean matters(RecordedRequest request) {
        return request.position() != null && !Repetition.isIdempotent(request);
    }

    private static boolean isUnanswered(RecordedRequest request) {
        return request.delivery() == Delivery.UNDELIVERED || request.delivery() == Delivery.ABANDONED;
    }

    private static long lostNs(RecordedRequest request) {
        return request.closedNs() == RecordedRequest.OPEN ? request.atNs() : request.closedNs();
    }

    private @Nullable RecordedRequest takeRetry(RecordedRequest first, Set<RecordedRequest> originals) {
        ArrayDeque<RecordedRequest> best = null;
        for (ArrayDeque<RecordedRequest> sent :
                executions.getOrDefault(Repetition.signature(first), Map.of()).values()) {
            RecordedRequest next = sent.peek();
            if (next != null
                    && !originals.contains(next)
                    && isRetry(first, next)
                    && (best == null || Repetition.sentNs(next) < Repetition.sentNs(best.element()))) {
                best = sent;
            }
        }
        return best == null ? null : best.remove();
    }

    private boolean isRetry(RecordedRequest first, RecordedRequest next) {
        boolean sameNode = first.node().equals(next.node());
        if (sameNode && (first.connection() == next.connection() || first.closedNs() == RecordedRequest.OPEN)) {
            return false; // the reply can still arrive
        }
        long lostNs = lostNs(first);
        // A node behind a partition notices the close much later.
        long earliestNs = sameNode ? lostNs - TOLERANCE_NS : Math.min(lostNs - TOLERANCE_NS, first.atNs());
        long sentNs = Repetition.sentNs(next);
        boolean reconnected = !sameNode || firstRequestNs.getOrDefault(Connection.of(next), sentNs) >= earliestNs;
        boolean lostTogether = isUnanswered(next)
                && sameNode
                && lostNs(next) <= lostNs + TOLERANCE_NS
                && firstRequestNs.getOrDefault(Connection.of(next), sentNs) < lostNs;
        if (sentNs < earliestNs || lostTogether) {
            return false;
        }
        long waitedNs = sentNs - Math.max(lostNs, lastRecoveryNs.applyAsLong(sentNs));
        return waitedNs < (reconnected ? RECONNECT_WINDOW_NS : POOLED_WINDOW_NS);
    }
}
