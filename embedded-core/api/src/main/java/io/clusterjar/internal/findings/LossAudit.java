package io.clusterjar.internal.findings;

import io.clusterjar.check.LossContract;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Receipt;
import io.clusterjar.engine.recording.RecordReader;
import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.engine.recording.WriteArchive;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.findings.LossJudge.Discarded;
import io.clusterjar.internal.findings.LossJudge.Evicted;
import io.clusterjar.internal.findings.LossJudge.Evidence;
import io.clusterjar.internal.findings.LossRules.Judgement;
import io.clusterjar.internal.findings.LossSearch.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains from the replication history why writes are missing that a client saw acknowledged. It records the
 * deployment's writes from its creation, even if {@code recordRequests} is off. A write that is older
 * than the {@link WriteArchive} is judged by its receipt.
 */
public final class LossAudit {
    /** The error of a client's timestamps, which have millisecond precision, plus that of the recorded ones. */
    private static final long TOLERANCE_NS = 3_000_000;

    private final Deployment deployment;
    private final LossContract contract;
    private final RequestRecording recording;
    private final WriteArchive archive;

    /** The base time at which the clock of the operations shows 0. */
    private final long startNs;

    /** Starts an audit of operations whose clock shows 0 at the base time {@code startNs}. */
    public LossAudit(Deployment deployment, LossContract contract, long startNs) {
        deployment.requireEmbedded("A check of lost writes");
        this.deployment = deployment;
        this.contract = contract;
        recording = deployment.launcher().requests().recordingSwitch().start();
        archive = recording.archiveWrites();
        this.startNs = startNs;
    }

    /** Returns a loss for each operation. It is excused only if the history explains it and the contract permits it. */
    public List<LossReport.Loss> explain(List<Operation> missing) {
        return missing.isEmpty() ? List.of() : deployment.launcher().query(() -> analyse(missing));
    }

    private List<LossReport.Loss> analyse(List<Operation> missing) {
        Map<Long, List<RecordedRequest>> writesByKey = new HashMap<>();
        missing.forEach(operation -> writesByKey.put(hashOf(operation), new ArrayList<>()));
        RecordReader records = recording.read(archive, write -> hashesOf(write).anyMatch(writesByKey::containsKey));
        for (RecordedRequest write : records.requests()) {
            if (write.position() != null) {
                hashesOf(write).map(writesByKey::get).filter(Objects::nonNull).forEach(writes -> writes.add(write));
            }
        }
        LossSearch search = new LossSearch(recording, new Holders(deployment, recording), records.moves());
        List<Evidence> explained = new ArrayList<>();
        List<@Nullable Judgement> unexplained = new ArrayList<>();
        for (Operation operation : missing) {
            List<RecordedRequest> executions =
                    executionsOf(operation, writesByKey.getOrDefault(hashOf(operation), List.of()));
            Receipt receipt = operation.receipt();
            Evidence evidence = receipt != null && mayBeEvicted(operation)
                    ? new Evicted(operation, receipt)
                    : findDiscarded(operation, executions, search);
            if (evidence != null) {
                explained.add(evidence);
            }
            unexplained.add(
                    evidence == null ? new Judgement(null, false, whyUnexplained(operation, executions)) : null);
        }
        Iterator<Judgement> judged = new LossJudge(
                        recording, deployment.launcher().recorder(), search, contract, startNs)
                .judge(explained)
                .iterator();
        List<LossReport.Loss> losses = new ArrayList<>();
        for (int i = 0; i < missing.size(); i++) {
            losses.add(Objects.requireNonNullElseGet(unexplained.get(i), judged::next)
                    .of(missing.get(i)));
        }
        return losses;
    }

    private boolean mayBeEvicted(Operation operation) {
        return startNs + operation.invokedNs() - TOLERANCE_NS <= archive.horizonNs();
    }

    private static long hashOf(Operation operation) {
        return RecordedRequest.hashOf(operation.key().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the hashes of the first key and of the arguments, which include any further keys. */
    private static Stream<Long> hashesOf(RecordedRequest write) {
        return Stream.concat(
                        Stream.ofNullable(write.key()).map(RecordedRequest.Key::hash),
                        write.args().stream().map(arg -> RecordedRequest.hashOf(arg.start())))
                .distinct();
    }

    /**
     * Returns the writes to an operation's key that ran during it, or those of them that have its value. A retry adds
     * an execution, and the value is not among the recorded arguments of every command.
     */
    private List<RecordedRequest> executionsOf(Operation operation, List<RecordedRequest> writes) {
        List<RecordedRequest> concurrent = writes.stream()
                .filter(write -> write.atNs() - startNs + TOLERANCE_NS >= operation.invokedNs()
                        && write.atNs() - startNs - TOLERANCE_NS <= operation.returnedNs())
                .toList();
        byte[] value = String.valueOf(operation.argument()).getBytes(StandardCharsets.UTF_8);
        List<RecordedRequest> exact = concurrent.stream()
                .filter(write -> write.args().stream().anyMatch(arg -> isStartOf(arg, value)))
                .toList();
        return exact.isEmpty() ? concurrent : exact;
    }

    private static boolean isStartOf(RecordedRequest.Arg arg, byte[] value) {
        int length = arg.start().length;
        return arg.length() == value.length && Arrays.equals(arg.start(), 0, length, value, 0, length);
    }

    private static @Nullable Discarded findDiscarded(
            Operation operation, List<RecordedRequest> executions, LossSearch search) {
        Receipt receipt = operation.receipt();
        for (int i = executions.size() - 1; i >= 0; i--) {
            Verdict verdict = search.check(executions.get(i));
            if (verdict != null) {
                return new Discarded(executions.get(i), verdict, receipt == null ? List.of() : receipt.confirmedBy());
            }
        }
        return null;
    }

    private String whyUnexplained(Operation operation, List<RecordedRequest> executions) {
        if (!executions.isEmpty()) {
            return executions.getFirst().node() + " executed it, and no failover, restart or migration discarded it";
        }
        return mayBeEvicted(operation)
                ? "it is older than the last 64 MB of writes and has no receipt; record a Receipt with each write"
                : "no node executed it";
    }
}
