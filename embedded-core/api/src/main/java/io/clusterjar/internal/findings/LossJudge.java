package io.clusterjar.internal.findings;

import io.clusterjar.LostWrite.Cause;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Receipt;
import io.clusterjar.check.Succession;
import io.clusterjar.engine.recording.Handover;
import io.clusterjar.engine.recording.Lineage;
import io.clusterjar.engine.recording.Move;
import io.clusterjar.engine.recording.Position;
import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.engine.recording.Takeover;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.findings.LossRules.Judgement;
import io.clusterjar.internal.findings.LossSearch.Verdict;
import io.clusterjar.internal.timeline.TimelineRecorder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Applies the {@link LossRules} to the replication history of a deployment. Used at a safepoint. */
final class LossJudge {
    /** What is known about a lost write. */
    sealed interface Evidence {}

    /** A missing write whose records may have been evicted. */
    record Evicted(Operation write, Receipt receipt) implements Evidence {}

    /**
     * A write that the deployment has discarded.
     *
     * @param confirmedBy the replicas that the client knows to have received it
     */
    record Discarded(RecordedRequest write, Verdict verdict, List<String> confirmedBy) implements Evidence {}

    private final RequestRecording recording;
    private final LossSearch search;
    private final LossContract contract;
    private final long startNs;
    private final ActiveFaults faults;
    /** The start of the timeline in base time. */
    private final long timelineStartNs;

    private final Map<Succession, Handover> handovers = new LinkedHashMap<>();

    /** Creates a judge whose successions count their times from the base time {@code startNs}. */
    LossJudge(
            RequestRecording recording,
            TimelineRecorder timeline,
            LossSearch search,
            LossContract contract,
            long startNs) {
        this.recording = recording;
        this.search = search;
        this.contract = contract;
        this.startNs = startNs;
        faults = new ActiveFaults(timeline.recording());
        timelineStartNs = recording.nowNs() - timeline.sinceStartNs();
        recording.lineage().handovers().forEach(handover -> handovers.put(successionOf(handover), handover));
    }

    private Succession successionOf(Handover handover) {
        boolean restart = handover.kind() == Handover.Kind.RESTART;
        Succession succession = new Succession(
                handover.atNs() - startNs,
                handover.master(),
                handover.successor(),
                restart ? 0 : handover.offset(),
                restart ? "" : handover.replicationId(),
                Duration.ZERO,
                !restart && handover.kind() != Handover.Kind.ELECTION);
        // A replaced master's failure detection starts before the succession; a restarted master's starts at it.
        long beforeNs = restart ? 0 : LossRules.detectionNs(contract);
        long knownNs = isUnlimited(handover) ? handover.atNs() : knownNs(handover);
        long windowNs = LossRules.windowNs(contract, succession);
        long lateNs = handover.kind() == Handover.Kind.ELECTION ? lateIsolationNs(handover, windowNs) : 0;
        long pausedNs =
                recording.node(handover.master()).pauses().delayNs(knownNs - beforeNs, beforeNs + windowNs + lateNs);
        // The time that a takeover needs to spread postpones the end of the window, as a pause does.
        return succession.withPause(Duration.ofNanos(knownNs - handover.atNs() + lateNs + pausedNs));
    }

    /**
     * Returns how much of the node timeout before an election the master may not have spent in isolation. The election
     * goes ahead even if the master is reachable again, and a further network fault then restarts its detection.
     */
    private long lateIsolationNs(Handover election, long windowNs) {
        long electedNs = election.atNs() - timelineStartNs;
        long cutNs = faults.lastBusFaultStartNs(electedNs + windowNs, election.master());
        long timeoutNs = contract.nodeTimeout().toNanos();
        return cutNs < 0 ? 0 : Math.max(0, timeoutNs - Math.max(0, electedNs - cutNs));
    }

    /** Returns when the masters of the other shards could contradict the old master, or {@link Long#MAX_VALUE}. */
    private static long knownNs(Handover handover) {
        Takeover takeover = handover.takeover();
        if (takeover != null) {
            return takeover.knownNs();
        }
        return handover.kind() == Handover.Kind.FORCED ? Long.MAX_VALUE : handover.atNs();
    }

    private static boolean isUnlimited(Handover handover) {
        return knownNs(handover) == Long.MAX_VALUE;
    }

    private Handover handoverOf(Succession succession) {
        return Objects.requireNonNull(handovers.get(succession));
    }

    /** Returns a judgement for each write. */
    List<Judgement> judge(List<? extends Evidence> writes) {
        LossRules rules = new LossRules(
                contract, List.copyOf(handovers.keySet()), succession -> isUnlimited(handoverOf(succession)));
        List<Judgement> judgements =
                rules.judge(writes.stream().map(this::locate).toList());
        return IntStream.range(0, writes.size())
                .mapToObj(i -> switch (writes.get(i)) {
                    case Evicted evicted -> considerMigration(evicted.write, judgements.get(i));
                    case Discarded discarded -> considerCause(discarded, judgements.get(i));
                })
                .toList();
    }

    private LossRules.Write locate(Evidence evidence) {
        return switch (evidence) {
            case Evicted(Operation write, Receipt receipt) ->
                LossRules.Write.of(write, receipt, promotedNs(receipt.node(), startNs + write.invokedNs()));
            case Discarded discarded -> lastArrival(discarded);
        };
    }

    /** Returns the write as its last shard received it: from the client, or in a slot migration. */
    private LossRules.Write lastArrival(Discarded discarded) {
        RecordedRequest write = discarded.write;
        WriteTrail trail = search.trailOf(write);
        Move imported = trail.lastImport();
        String master = imported == null ? write.node() : imported.node();
        long atNs = (imported == null ? write.atNs() : imported.atNs()) - startNs;
        Position position = imported == null ? Objects.requireNonNull(write.position()) : imported.position();
        Lineage.Term term = recording.lineage().term(position.term());
        return new LossRules.Write(
                master,
                term == null ? Long.MIN_VALUE : promotedNs(term.node(), term.startNs()),
                atNs,
                atNs,
                term == null ? "" : term.id(),
                imported == null ? discarded.confirmedBy : List.of(),
                (succession, _) -> isKept(handoverOf(succession), position, trail));
    }

    /** A restart before the write's term is irrelevant. In virtual time, both can have the same timestamp. */
    private static boolean isKept(Handover handover, Position arrival, WriteTrail trail) {
        return handover.kind() == Handover.Kind.RESTART && handover.lastTerm() < arrival.term()
                || trail.isIn(handover.data());
    }

    /** Returns the time of the last promotion of a node, up to the base time {@code untilNs}. */
    private long promotedNs(String node, long untilNs) {
        long promotedNs = Long.MIN_VALUE;
        for (Handover handover : handovers.values()) {
            boolean promotion = handover.kind() != Handover.Kind.RESTART && handover.kind() != Handover.Kind.EPOCH_BUMP;
            if (promotion && handover.successor().equals(node) && handover.atNs() <= untilNs) {
                promotedNs = handover.atNs() - startNs;
            }
        }
        return promotedNs;
    }

    /** Adds the losses that Redis permits although no succession accounts for them. */
    private Judgement considerCause(Discarded discarded, Judgement judgement) {
        RecordedRequest write = discarded.write;
        Cause cause = discarded.verdict.cause();
        if (Objects.requireNonNull(write.position()).isLocal()) {
            return write.key() != null
                            && recording.node(write.node()).clusterRole().isInCluster()
                    ? new Judgement(null, false, write.node() + " is a cluster replica and must redirect writes")
                    : permit("writes on a replica are not replicated");
        }
        if (cause == Cause.MIGRATION && !judgement.permitted()) {
            int slot = Objects.requireNonNull(write.key()).slot();
            String reason = "no failover or restart interrupted the migration of slot " + slot;
            long sinceNs = isLostInRollback(write) ? Long.MIN_VALUE : write.atNs();
            return judgeMigration(slot, sinceNs, new Judgement(null, false, reason));
        }
        if (judgement.succession() != null) {
            return judgement;
        }
        if ((cause == Cause.CRASH || cause == Cause.RESTART) && !wasReplacedBefore(write)) {
            return permit("it had not been persisted");
        }
        return recording.node(write.node()).clusterRole().isInCluster()
                ? judgement
                : permit("outside a cluster, nothing limits the loss when a master is replaced");
    }

    /**
     * Returns true if one of two copies of the key displaced the other. That happens when an interrupted migration is
     * rolled back, which can be any time after the failover.
     */
    private boolean isLostInRollback(RecordedRequest write) {
        Move drop = search.trailOf(write).droppedBy();
        return drop != null && (drop.kind() == Move.Kind.KEY_DROPPED || drop.kind() == Move.Kind.KEY_IMPORTED);
    }

    /** Returns true if another node had taken the place of a write's master when it executed the write. */
    private boolean wasReplacedBefore(RecordedRequest write) {
        long promotedNs = promotedNs(write.node(), write.atNs());
        return handovers.keySet().stream()
                .anyMatch(succession -> !succession.isEmptyRestart()
                        && succession.master().equals(write.node())
                        && succession.atNs() > promotedNs
                        && succession.atNs() < write.atNs() - startNs);
    }

    /** The migration steps of an evicted write are unknown, so any migration of its slot may have lost it. */
    private Judgement considerMigration(Operation write, Judgement judgement) {
        int slot = Slots.slotOf(write.key().getBytes(StandardCharsets.UTF_8));
        return judgement.permitted() ? judgement : judgeMigration(slot, startNs + write.invokedNs(), judgement);
    }

    /** A migration does not survive the replacement of its source or target, which can leave keys on either. */
    private Judgement judgeMigration(int slot, long writtenNs, Judgement otherwise) {
        for (Handover handover : handovers.values()) {
            if (recording.node(handover.master()).clusterRole().hasMigrated(slot)
                    && writtenNs <= handover.atNs() + LossRules.detectionNs(contract)) {
                return permit("its slot was migrated, and " + handover.master() + " was replaced or restarted");
            }
        }
        return otherwise;
    }

    private static Judgement permit(String reason) {
        return new Judgement(null, true, reason);
    }
}
