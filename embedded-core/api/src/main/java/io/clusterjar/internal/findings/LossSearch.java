package io.clusterjar.internal.findings;

import io.clusterjar.LostWrite.Cause;
import io.clusterjar.engine.recording.Lineage;
import io.clusterjar.engine.recording.Move;
import io.clusterjar.engine.recording.Position;
import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.findings.Holders.Holder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a write is lost, and why. It is lost if no node whose data {@linkplain Holders counts} contains it.
 * The decision uses the replication history only, so it does not matter who promoted a replica. Used at a safepoint.
 */
final class LossSearch {
    /** The event that discarded a write, at the deployment's base time. It may precede the write. */
    record Verdict(Cause cause, long atNs, String reason) {}

    private final Lineage lineage;
    private final Holders holders;
    private final List<Lineage.Discard> discards;
    private final long horizonNs;
    private final Map<Long, List<Move>> movesByKey = new HashMap<>();
    private final List<Move> slotMoves = new ArrayList<>();
    private final Map<Integer, List<Move>> movesBySlot = new HashMap<>();

    LossSearch(RequestRecording recording, Holders holders, List<Move> moves) {
        this.holders = holders;
        lineage = recording.lineage();
        discards = lineage.discards();
        horizonNs = recording.horizonNs();
        for (Move move : moves) {
            if (move.concernsOneKey()) {
                movesByKey
                        .computeIfAbsent(move.keyHash(), _ -> new ArrayList<>())
                        .add(move);
            } else {
                slotMoves.add(move);
            }
        }
    }

    /** Returns false if records that the decision needs have been evicted. */
    boolean canDecide(RecordedRequest write) {
        return write.atNs() > horizonNs
                && lineage.covers(Objects.requireNonNull(write.position()).term());
    }

    /** Returns true if a part of the data has an unknown origin or is outside the deployment, which hides losses. */
    boolean hasUnknownData() {
        return holders.hasOutsideMaster()
                || holders.all().stream()
                        .flatMap(holder -> holder.copies.stream())
                        .anyMatch(copy -> copy.deviations().hasOverflowed()
                                || lineage.contains(copy, new Position(0, Long.MAX_VALUE)));
    }

    /** Returns when the deployment continued without a discarded write. An old master may keep it for much longer. */
    long lostNs(RecordedRequest write, Verdict verdict) {
        return Math.min(verdict.atNs, lineage.supersededNs(Objects.requireNonNull(write.position()), keyHashOf(write)));
    }

    private static long keyHashOf(RecordedRequest write) {
        RecordedRequest.Key key = write.key();
        return key == null ? 0 : key.hash();
    }

    WriteTrail trailOf(RecordedRequest write) {
        return new WriteTrail(
                lineage, Objects.requireNonNull(write.position()), keyHashOf(write), movesOf(write.key()));
    }

    /** Returns what discarded a write, or null if it survives. */
    @Nullable
    Verdict check(RecordedRequest write) {
        RecordedRequest.Key key = write.key();
        int slot = key == null ? -1 : key.slot();
        Position position = Objects.requireNonNull(write.position());
        WriteTrail trail = trailOf(write);
        if (trail.isSettled()) {
            return null;
        }
        if (position.isLocal()) {
            boolean kept = holders.all().stream().anyMatch(holder -> trail.isInAny(holder.copies));
            return kept ? null : lastDiscard(write, trail);
        }
        Holder replaced = null;
        Holder stranded = null;
        for (Holder holder : holders.all()) {
            if (!trail.isInAny(holder.copies)) {
                continue;
            }
            if (!holders.counts(holder, slot)) {
                replaced = holder.authoritative ? holder : replaced;
            } else if (isStranded(holder, write, slot)) {
                stranded = holder;
            } else {
                return null;
            }
        }
        Verdict verdict = stranded != null
                ? new Verdict(Cause.MIGRATION, trail.lastStepNs(), leftBehind(slot, stranded.node.name()))
                : replaced != null ? failover(replaced, slot) : lastDiscard(write, trail);
        return withSkipper(verdict, position, keyHashOf(write));
    }

    /** Adds the replica that received the write but failed to apply it, if there is one. */
    private Verdict withSkipper(Verdict verdict, Position write, long keyHash) {
        for (Holder holder : holders.all()) {
            for (Position copy : holder.copies) {
                String replica = copy.deviations().replicaOf(write, keyHash);
                if (replica != null) {
                    long supersededNs = lineage.supersededNs(write, keyHash);
                    return new Verdict(
                            verdict.cause,
                            verdict.atNs == Long.MIN_VALUE && supersededNs != Long.MAX_VALUE
                                    ? supersededNs
                                    : verdict.atNs,
                            verdict.reason + "; " + replica + " had failed to apply it as a replica");
                }
            }
        }
        return verdict;
    }

    private List<Move> movesOf(RecordedRequest.@Nullable Key key) {
        if (key == null || slotMoves.isEmpty() && movesByKey.isEmpty()) {
            return List.of();
        }
        List<Move> all = new ArrayList<>(movesBySlot.computeIfAbsent(
                key.slot(),
                slot -> slotMoves.stream()
                        .filter(move -> move.firstSlot() <= slot && slot <= move.lastSlot())
                        .toList()));
        all.addAll(movesByKey.getOrDefault(key.hash(), List.of()));
        all.sort(Comparator.comparingLong(Move::order));
        return all;
    }

    /** Returns true if the key is on a master that no client is sent to, because another one serves its slot. */
    private boolean isStranded(Holder holder, RecordedRequest write, int slot) {
        Holder owner = holders.owner(slot);
        RecordedRequest.Key key = write.key();
        if (key == null || owner == null || !owner.online || holder.slots.get(slot) || owner.isOpen(slot)) {
            return false;
        }
        return holder.status.master()
                && holder.isRunning()
                && key.index() > 0
                && holder.node
                        .redisNode()
                        .data()
                        .storesKey(write.args().get(key.index()).start());
    }

    private static String leftBehind(int slot, String node) {
        return "slot " + slot + " passed to another node while the key was on " + node;
    }

    /** Explains a write that only a replaced master still holds. */
    private Verdict failover(Holder replaced, int slot) {
        Holder master = holders.currentMaster(replaced, slot);
        if (master == null) {
            return new Verdict(Cause.FAILOVER, Long.MIN_VALUE, replaced.node.name() + " was replaced");
        }
        long promotedNs = Long.MIN_VALUE;
        Lineage.Term term = master.copies.isEmpty()
                ? null
                : lineage.term(master.copies.getFirst().term());
        for (;
                term != null && term.node().equals(master.node.name());
                term = lineage.term(term.parent().term())) {
            promotedNs = term.startNs();
        }
        return new Verdict(Cause.FAILOVER, promotedNs, master.node.name() + " replaced " + replaced.node.name());
    }

    /** Explains a write by the last event in which a master gave it up. */
    private Verdict lastDiscard(RecordedRequest write, WriteTrail trail) {
        Move drop = trail.droppedBy();
        for (int i = discards.size() - 1; i >= 0; i--) {
            Lineage.Discard discard = discards.get(i);
            if (discard.atNs() < write.atNs() || drop != null && discard.atNs() < drop.atNs()) {
                break;
            }
            if (trail.isInAny(discard.before()) && !trail.isInAny(discard.after())) {
                return explain(discard);
            }
        }
        if (drop == null) {
            String event = holders.find(write.node()) == null ? " was removed" : " was replaced";
            return new Verdict(Cause.FAILOVER, trail.lastStepNs(), write.node() + event);
        }
        return new Verdict(
                Cause.MIGRATION,
                drop.atNs(),
                switch (drop.kind()) {
                    case SLOTS_DELETED -> leftBehind(drop.firstSlot(), drop.node());
                    case KEY_DROPPED -> "an aborted migration deleted the key on " + drop.node();
                    default -> "a migration overwrote the key on " + drop.node();
                });
    }

    private static Verdict explain(Lineage.Discard discard) {
        String node = discard.node();
        long atNs = discard.atNs();
        return switch (discard.event()) {
            case CRASH -> new Verdict(Cause.CRASH, atNs, node + " crashed");
            case POWER_LOSS -> new Verdict(Cause.CRASH, atNs, node + " lost power before the write was fsynced");
            case SHUTDOWN -> new Verdict(Cause.RESTART, atNs, node + " shut down without saving it");
            case RESTART -> new Verdict(Cause.RESTART, atNs, node + " restarted without it");
            case RESYNC ->
                new Verdict(
                        Cause.RESYNC,
                        atNs,
                        node
                                + (discard.source().isEmpty()
                                        ? " deleted its data"
                                        : " resynchronized from " + discard.source()));
        };
    }
}
