package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds retries that executed a non-idempotent command twice: the reply to a write was not delivered, and the same
 * client then sent the same command on another connection. Both executions must have survived.
 */
final class DuplicateSearch {
    private static final Set<String> NOT_IDEMPOTENT = Set.of(("append incr incrby incrbyfloat decr decrby hincrby"
                    + " hincrbyfloat zincrby lpush lpushx rpush rpushx linsert lpop rpop blpop brpop lmpop blmpop lmove"
                    + " blmove rpoplpush brpoplpush lrem ltrim spop zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop xadd"
                    + " xreadgroup swapdb")
            .split(" "));

    /** The commands that are idempotent unless they have this option. */
    private static final Map<String, String> INCREMENTS = Map.of("zadd", "incr", "bitfield", "incrby");

    private DuplicateSearch() {}

    static List<Duplicate> find(List<RecordedRequest> requests, Predicate<RecordedRequest> survives, long startNs) {
        List<Duplicate> found = new ArrayList<>();
        Map<String, ArrayDeque<RecordedRequest>> unanswered = new HashMap<>();
        for (RecordedRequest request : requests) {
            boolean undelivered = request.delivery() == RecordedRequest.Delivery.UNDELIVERED;
            if (request.position() == null || unanswered.isEmpty() && !undelivered || isIdempotent(request)) {
                continue;
            }
            String signature = signature(request);
            ArrayDeque<RecordedRequest> earlier = unanswered.get(signature);
            RecordedRequest first = earlier == null ? null : earlier.peek();
            boolean isRetry = first != null
                    && (first.connection() != request.connection()
                            || !first.node().equals(request.node()));
            if (!isRetry && !undelivered || !survives.test(request)) {
                continue;
            }
            if (earlier != null && isRetry) {
                found.add(
                        new Duplicate(ClientRequest.of(earlier.remove(), startNs), ClientRequest.of(request, startNs)));
            }
            if (undelivered) {
                unanswered
                        .computeIfAbsent(signature, unused -> new ArrayDeque<>())
                        .add(request);
            }
        }
        return found;
    }

    private static boolean isIdempotent(RecordedRequest request) {
        String option = INCREMENTS.get(request.command());
        return option == null
                ? !NOT_IDEMPOTENT.contains(request.command())
                : request.args().stream().skip(2).noneMatch(arg -> option.equalsIgnoreCase(Bytes.text(arg.start())));
    }

    private static String signature(RecordedRequest request) {
        StringBuilder out = new StringBuilder(request.client() + ' ' + request.command() + ' ' + request.argCount());
        out.append(' ').append(request.key());
        for (RecordedRequest.Arg arg : request.args().subList(1, request.args().size())) {
            out.append(' ').append(arg.length()).append(':').append(Bytes.text(arg.start()));
        }
        return out.toString();
    }
}
