package io.clusterjar.internal.findings;

import io.clusterjar.engine.intercept.JournalRecord.Source;
import io.clusterjar.engine.recording.Position;
import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.internal.findings.Repetition.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the scripts and transactions that ran again although the recording has evicted the writes of their first run.
 * It searches their outlines, and lists each as one command.
 */
final class EvictedRetries {
    /** One run of a script or transaction, whose writes all have the same position. */
    private record Execution(
            Connection connection, @Nullable Position position) {
        static Execution of(RecordedRequest write) {
            return new Execution(Connection.of(write), write.position());
        }
    }

    private final List<RecordedRequest> writes = new ArrayList<>();
    /** The client's request, such as {@code EVAL} or {@code EXEC}. */
    private final Map<Execution, RecordedRequest> requests = new HashMap<>();

    EvictedRetries(List<RecordedRequest> outlines) {
        Map<Connection, Execution> open = new HashMap<>();
        for (RecordedRequest request : outlines) {
            if (request.source() != Source.CLIENT) {
                writes.add(request);
                open.put(Connection.of(request), Execution.of(request));
                continue;
            }
            Execution ended = open.remove(Connection.of(request));
            if (ended != null) {
                requests.put(ended, request);
            }
        }
    }

    /**
     * Completes a result of {@link DuplicateSearch#find}, whose other parameters and result this method shares.
     *
     * @param recorded the requests from which {@code found} was derived
     */
    List<List<RecordedRequest>> addTo(
            List<List<RecordedRequest>> found,
            List<RecordedRequest> recorded,
            Predicate<RecordedRequest> survives,
            LongUnaryOperator lastRecoveryNs) {
        // The other requests show which connections are new.
        List<RecordedRequest> searched = Stream.concat(
                        recorded.stream().filter(request -> request.position() == null), writes.stream())
                .sorted(Comparator.comparingLong(RecordedRequest::atNs))
                .toList();
        Set<Execution> listed = new HashSet<>();
        found.forEach(attempts -> listed.add(Execution.of(attempts.getFirst())));
        Set<Execution> replaced = new HashSet<>();
        List<List<RecordedRequest>> all = new ArrayList<>();
        for (List<RecordedRequest> attempts : DuplicateSearch.find(searched, survives, lastRecoveryNs)) {
            List<Execution> executions = attempts.stream().map(Execution::of).toList();
            if (listed.add(executions.getFirst())) {
                replaced.addAll(executions);
                all.add(executions.stream()
                        .map(execution -> Objects.requireNonNull(requests.get(execution)))
                        .toList());
            }
        }
        found.stream()
                .filter(attempts -> !replaced.contains(Execution.of(attempts.getFirst())))
                .forEach(all::add);
        return all;
    }
}
