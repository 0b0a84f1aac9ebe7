package io.clusterjar.internal.findings;

import io.clusterjar.check.LossContract;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.recording.KeyChange;
import io.clusterjar.engine.recording.Position;
import io.clusterjar.engine.recording.RecordReader;
import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.findings.LossJudge.Discarded;
import io.clusterjar.internal.findings.LossRules.Judgement;
import io.clusterjar.internal.findings.LossSearch.Verdict;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Derives the {@link Findings} from a recording. Created and used within one safepoint. */
final class Analysis {
    /** The limits of a {@link LossContract}. */
    private static final Duration MAX_TIME = Duration.ofDays(100);

    private static final int MAX_VALIDITY_FACTOR = 1000;

    private final Launcher launcher;
    private final RequestRecording recording;
    private final List<RecordedRequest> requests;
    private final Holders holders;
    private final LossSearch search;
    /** The start of the timeline in base time. */
    private final long startNs;

    private final IdentityHashMap<RecordedRequest, Verdict> discarded = new IdentityHashMap<>();
    private final Set<RecordedRequest> undecided = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable ActiveFaults faults;

    private Analysis(Deployment deployment, RequestRecording recording, boolean all) {
        this.recording = recording;
        launcher = deployment.launcher();
        startNs = recording.nowNs() - launcher.recorder().sinceStartNs();
        RecordReader records = recording.read(all);
        requests = records.requests();
        holders = new Holders(deployment, recording);
        search = new LossSearch(recording, holders, records.moves());
    }

    /** Finds the lost writes and the errors and, if {@code all} is set, everything else. */
    static Findings run(Deployment deployment, RequestRecording recording, boolean all) {
        return deployment.launcher().query(() -> new Analysis(deployment, recording, all).findings(all));
    }

    private Findings findings(boolean all) {
        List<Loss> losses = findLosses();
        List<RecordedRequest> examined = all ? requests : List.of();
        List<List<RecordedRequest>> repeated = DuplicateSearch.find(examined, this::survives, this::lastRecoveryNs);
        List<List<RecordedRequest>> listed = all && recording.evictedWrites() > 0
                ? new EvictedRetries(recording.readOutlines())
                        .addTo(repeated, examined, this::survivesUnlisted, this::lastRecoveryNs)
                : repeated;
        return new Findings(
                losses,
                listed.stream().map(this::duplicateOf).toList(),
                findLateWrites(examined, repeated),
                recording.errors().groups().stream()
                        .map(group -> ErrorGroup.of(group, startNs))
                        .sorted(Comparator.comparingLong(ErrorGroup::count).reversed())
                        .toList(),
                examined.stream()
                        .map(request -> ClientRequest.of(request, startNs))
                        .toList(),
                isComplete(),
                recording.evictedWrites() > 0,
                recording.evictedRequests());
    }

    private List<Loss> findLosses() {
        ObsoleteWrites obsolete = new ObsoleteWrites();
        for (RecordedRequest write : requests) {
            if (write.position() == null) {
                continue;
            }
            boolean decidable = search.canDecide(write);
            Verdict verdict = decidable ? search.check(write) : null;
            if (!decidable || verdict != null && recording.node(write.node()).feedsOutsideReplica()) {
                undecided.add(write);
            } else if (verdict != null) {
                discarded.put(write, verdict);
                obsolete.add(write, search.lostNs(write, verdict));
            }
        }
        IdentityHashMap<RecordedRequest, Set<Long>> significant = obsolete.significant();
        List<Discarded> lost = new ArrayList<>();
        for (RecordedRequest write : requests) {
            Verdict verdict = discarded.get(write);
            if (verdict != null && write.isAcknowledgedWrite() && significant.containsKey(write)) {
                lost.add(new Discarded(write, verdict, List.of()));
            }
        }
        if (lost.isEmpty()) {
            return List.of();
        }
        List<Judgement> judgements =
                new LossJudge(recording, launcher.recorder(), search, configuredContract(), startNs).judge(lost);
        return IntStream.range(0, lost.size())
                .mapToObj(i ->
                        lossOf(lost.get(i), significant.getOrDefault(lost.get(i).write(), Set.of()), judgements.get(i)))
                .toList();
    }

    /** Returns the contract of the node with the longest {@code cluster-node-timeout}. */
    private LossContract configuredContract() {
        ServerConfig config = launcher.nodes().stream()
                .filter(node -> node.kind() == NodeDefinition.Kind.REDIS)
                .map(ManagedNode::config)
                .max(Comparator.comparingLong(each -> each.number(ConfigKey.CLUSTER_NODE_TIMEOUT)))
                .orElseThrow();
        long factor = config.number(ConfigKey.CLUSTER_REPLICA_VALIDITY_FACTOR);
        return new LossContract(
                Duration.ofMillis(Math.min(config.number(ConfigKey.CLUSTER_NODE_TIMEOUT), MAX_TIME.toMillis())),
                factor > MAX_VALIDITY_FACTOR ? 0 : (int) factor,
                Duration.ofSeconds(Math.min(config.number(ConfigKey.REPL_PING_REPLICA_PERIOD), MAX_TIME.toSeconds())),
                Duration.ZERO,
                LossContract.of(Duration.ZERO).slack());
    }

    private Loss lossOf(Discarded lost, Set<Long> lostKeys, Judgement judgement) {
        RecordedRequest write = lost.write();
        Verdict verdict = lost.verdict();
        ClientRequest request = ClientRequest.of(write, startNs);
        RecordedRequest.Key first = write.key();
        String key = first == null || lostKeys.contains(first.hash())
                ? request.key()
                : write.args().stream()
                        .filter(arg -> lostKeys.contains(RecordedRequest.hashOf(arg.start())))
                        .findFirst()
                        .map(FindingText::of)
                        .orElse(request.key());
        return new Loss(
                request,
                key,
                write.keys().stream().map(KeyChange::hash).toList(),
                faults().at(request.atNs(), request.node()),
                Math.max(0, Math.max(verdict.atNs(), write.atNs()) - startNs),
                verdict.cause(),
                verdict.reason(),
                judgement.permitted(),
                judgement.reason());
    }

    private Duplicate duplicateOf(List<RecordedRequest> attempts) {
        return new Duplicate(
                ClientRequest.of(attempts.getFirst(), startNs),
                ClientRequest.of(attempts.getLast(), startNs),
                attempts.size());
    }

    private List<LateWrite> findLateWrites(List<RecordedRequest> examined, List<List<RecordedRequest>> repeated) {
        Set<RecordedRequest> listed = Collections.newSetFromMap(new IdentityHashMap<>());
        repeated.forEach(listed::addAll);
        List<RecordedRequest> others = examined.stream()
                .filter(request -> request.position() != null && survives(request) && !listed.contains(request))
                .toList();
        return List.copyOf(LateWriteSearch.find(others, startNs));
    }

    private boolean survives(RecordedRequest write) {
        return !discarded.containsKey(write) && !undecided.contains(write);
    }

    /** Works like {@link #survives}, for a write that is not among {@link #requests}. */
    private boolean survivesUnlisted(RecordedRequest write) {
        return search.canDecide(write) && search.check(write) == null;
    }

    private boolean isComplete() {
        List<Position> open = undecided.stream()
                .filter(RecordedRequest::isAcknowledgedWrite)
                .map(write -> Objects.requireNonNull(write.position()))
                .toList();
        boolean allDecided =
                open.isEmpty() && recording.evictedWrites() == 0 && recording.horizonNs() == Long.MIN_VALUE;
        return !search.hasUnknownData() && (allDecided || EvictedLosses.areRuledOut(recording, holders, open));
    }

    private long lastRecoveryNs(long atNs) {
        long healedNs = faults().lastEndNs(atNs - startNs);
        return Math.max(
                healedNs < 0 ? Long.MIN_VALUE : startNs + healedNs,
                recording.lineage().lastStartNs(atNs));
    }

    private ActiveFaults faults() {
        if (faults == null) {
            faults = new ActiveFaults(launcher.recorder().recording());
        }
        return faults;
    }
}
