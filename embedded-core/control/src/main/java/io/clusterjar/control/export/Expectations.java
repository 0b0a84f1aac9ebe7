package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.LostWrite;
import io.clusterjar.LostWrites;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which results of a recording a replay must show as well, and writes them as assertions.
 *
 * <p>Failure detection is randomised. A fault certainly has no consequences before {@link #EARLIEST} of the detection
 * time, and certainly has them after {@link #LATEST} of it. What was decided in between may differ in a replay, unless the
 * replay waits for it.
 */
final class Expectations {
    static final double EARLIEST = 0.6;
    private static final double LATEST = 3;

    private final Session session;
    private final long detectionMs;
    private final Map<ClusterNode, Promotion> replaced = new LinkedHashMap<>();

    /** When the first write of each run was acknowledged, for the runs that a replay certainly gets acknowledged. */
    private final Map<String, Long> certainWrites = new HashMap<>();

    private final WriteOutcomes outcomes;
    private Snapshot state;
    private long faultSinceMs;
    private boolean promotedSinceFault;
    private boolean healedSinceFault;
    private boolean rolesUncertain;
    private boolean lossUncertain;

    Expectations(Session session, long detectionMs, Snapshot initial, WriteOutcomes outcomes) {
        this.outcomes = outcomes;
        this.session = session;
        this.detectionMs = detectionMs;
        state = initial;
    }

    /** Returns true if a replay reaches this promotion too. One that follows a heal was a race with that heal. */
    boolean onPromotion(Promotion promotion, Snapshot next, boolean byAction) {
        boolean healed = healedSinceFault || !next.faults().containsAll(state.faults());
        boolean certain = byAction
                || !healed
                || next.nodes().stream().anyMatch(node -> node.node() == promotion.old() && !node.running());
        rolesUncertain |= !certain;
        promotedSinceFault = true;
        replaced.remove(promotion.winner());
        replaced.put(promotion.old(), promotion);
        return certain;
    }

    /** Moves on to the next snapshot, after its promotions have been reported. */
    void onState(Snapshot next) {
        if (!next.faults().containsAll(state.faults())) {
            rolesUncertain |= isFailoverUndecided(next);
            healedSinceFault = true;
        }
        if (!state.faults().containsAll(next.faults())) {
            faultSinceMs = next.timeMs();
            promotedSinceFault = false;
            healedSinceFault = false;
        } else if (next.faults().isEmpty() && next.converged()) {
            healedSinceFault = false;
        }
        state = next;
    }

    void onWrites(WriteRun run) {
        boolean early = state.faults().isEmpty() || state.timeMs() - faultSinceMs < EARLIEST * detectionMs;
        if (run.outcome() == WriteRun.Outcome.ACKNOWLEDGED && early) {
            certainWrites.put(run.prefix() + run.first(), state.timeMs());
        } else if (run.outcome() == WriteRun.Outcome.REFUSED
                || (run.outcome() == WriteRun.Outcome.UNKNOWN && run.node() != null)) {
            onPossibleWrite();
        }
    }

    /** Notes a write that a node may accept in a replay although it did not in the recording. */
    void onPossibleWrite() {
        lossUncertain |= !state.networkHealthy() && isInDetectionWindow(state);
    }

    /** Notes a power loss, after which the time of the last fsync decides which writes survive. */
    void onUnsyncedData() {
        lossUncertain = true;
        certainWrites.clear();
    }

    /** Notes that a replay can take a different course altogether. */
    void giveUp() {
        rolesUncertain = true;
    }

    private boolean isInDetectionWindow(Snapshot at) {
        long ageMs = at.timeMs() - faultSinceMs;
        return ageMs >= EARLIEST * detectionMs && ageMs <= LATEST * detectionMs;
    }

    private boolean isFailoverUndecided(Snapshot at) {
        return !promotedSinceFault && isInDetectionWindow(at);
    }

    /**
     * Returns the assertions on the last state.
     *
     * @param missingNodes the number of nodes that the test does not start
     * @param replicationRaces whether delays decide which writes reach a replica
     */
    List<Code> assertions(long startMs, int missingNodes, boolean replicationRaces) {
        List<Code> lines = new ArrayList<>();
        if (rolesUncertain || (!state.faults().isEmpty() && isFailoverUndecided(state))) {
            lines.add(Code.comment(
                    "Roles and lost writes are not asserted, because they can differ between runs of this session."));
        } else {
            replaced.values().forEach(promotion -> addRole(promotion, lines));
            addLostWrites(startMs, replicationRaces, lines);
        }
        if (lines.stream().allMatch(Code::isComment)) {
            lines.add(check("assertEquals", state.nodes().size() - missingNodes, Code.of("#.nodes().size()")));
        }
        return lines;
    }

    private void addRole(Promotion promotion, List<Code> lines) {
        Shard shard = promotion.shard();
        boolean stillMaster = state.nodes().stream()
                .anyMatch(node -> node.node() == promotion.winner()
                        && node.master()
                        && (shard == null
                                || shard.by() != Shard.By.SLOT
                                || shard.value().equals(node.slot())));
        if (!stillMaster || state.nodes().stream().noneMatch(node -> node.node() == promotion.old())) {
            return;
        }
        if (shard == null) {
            lines.add(check("assertTrue", Code.of("$.isMaster()", promotion.winner())));
        } else if (shard.by() != Shard.By.NAME || state.masters().containsValue(promotion.winner())) {
            lines.add(check("assertNotEquals", promotion.old(), shard.java(Code.of("#"))));
        }
    }

    private void addLostWrites(long startMs, boolean replicationRaces, List<Code> lines) {
        RedisDeployment deployment = session.deployment();
        if (!deployment.recordsRequests()) {
            lines.add(Code.comment("Lost writes are not asserted, because the deployment did not record requests."));
            return;
        }
        LostWrites all = deployment.lostWrites();
        List<LostWrite> lost = all.stream()
                .filter(write -> write.acknowledgedAt().toMillis() >= startMs)
                .toList();

        if (lost.isEmpty() && all.isComplete() && !lossUncertain && !(replicationRaces && !replaced.isEmpty())) {
            lines.add(check("assertEquals", Code.of("$.of()", List.class), Code.of("#.lostWrites()")));
        } else if (!lost.isEmpty() && all.isComplete() && outcomes.losesExactly(lost, replaced.keySet())) {
            awaitLoss(Code.of("#.lostWrites().size() >= $", lost.size()), lines);
            lines.add(check("assertEquals", lost.size(), Code.of("#.lostWrites().size()")));
        } else if (!replicationRaces && lost.stream().anyMatch(this::isCertain)) {
            awaitLoss(Code.of("!#.lostWrites().isEmpty()"), lines);
            lines.add(check(
                    "assertFalse",
                    Code.of("#.lostWrites().isEmpty()"),
                    "the recording lost " + lost.size() + " acknowledged writes"));
        } else {
            lines.add(Code.comment("The recording lost " + lost.size()
                    + " acknowledged writes. That depends on timing, so it is not asserted."));
        }
    }

    private void awaitLoss(Code condition, List<Code> lines) {
        if (!state.converged() || !state.networkHealthy()) {
            lines.add(Code.of("#.await().fastForward().until($, () -> $);", "writes are lost", condition));
        }
    }

    /** Returns the call of a method of JUnit's {@code Assertions}. */
    static Code assertion(String method, Object... arguments) {
        return Code.of("$($)", new Code.StaticMethod("org.junit.jupiter.api.Assertions", method), List.of(arguments));
    }

    private static Code check(String method, Object... arguments) {
        return assertion(method, arguments).plus(";");
    }

    /** Key numbers are reused, so the time must match as well. */
    private boolean isCertain(LostWrite write) {
        return write.key()
                .map(certainWrites::get)
                .filter(atMs -> Math.abs(write.acknowledgedAt().toMillis() - atMs) < detectionMs)
                .isPresent();
    }
}
