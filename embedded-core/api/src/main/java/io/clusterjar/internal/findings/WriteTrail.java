package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.Lineage;
import io.clusterjar.engine.recording.Move;
import io.clusterjar.engine.recording.Position;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows one write through the migrations of its key, to decide which data sets contain its effect. */
final class WriteTrail {
    /** A migration step after which the node has the write, or does not have it. */
    private record Step(Move move, boolean hasWrite) {}

    private final Lineage lineage;
    private final Position write;
    private final long keyHash;
    private final List<Step> steps = new ArrayList<>();
    private boolean settled;
    private @Nullable Move droppedBy;
    private @Nullable Move lastImport;

    /** Creates the trail from the steps that concern the write's key, oldest first. */
    WriteTrail(Lineage lineage, Position write, long keyHash, List<Move> moves) {
        this.lineage = lineage;
        this.write = write;
        this.keyHash = keyHash;
        for (Move move : moves) {
            if (move.kind() == Move.Kind.SLOTS_RELEASED) {
                settled |= isIn(move.position());
            } else if (!lineage.contains(write, move.position())) {
                follow(move);
            }
        }
    }

    private void follow(Move move) {
        boolean had = isIn(move.position());
        boolean imports = move.kind() == Move.Kind.KEY_IMPORTED || move.kind() == Move.Kind.SLOTS_IMPORTED;
        boolean has = imports && isIn(move.from());
        boolean passedOn = had
                && steps.stream()
                        .skip(lastStepIn(move.position()) + 1L) // the key may have returned since an earlier export
                        .anyMatch(step -> step.hasWrite && isExportOf(step.move, move));
        if (has) {
            droppedBy = null;
            lastImport = move;
        } else if (had && !passedOn && move.kind() == Move.Kind.KEY_MIGRATED) {
            settled = true; // the target is outside the deployment
        } else if (had && !passedOn) {
            droppedBy = move;
        }
        steps.add(new Step(move, has));
    }

    private boolean isExportOf(Move imported, Move removal) {
        return imported.from().term() < 0 || lineage.contains(removal.position(), imported.from());
    }

    /** Returns true if the data at that position contains the effect of the write. */
    boolean isIn(Position data) {
        int last = lastStepIn(data);
        return last < 0 ? lineage.holds(data, write, keyHash) : steps.get(last).hasWrite;
    }

    /** Returns the index of the last step that has changed the data at that position, or -1. */
    private int lastStepIn(Position data) {
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (data.term() > 0 && lineage.holds(data, steps.get(i).move.position(), keyHash)) {
                return i;
            }
        }
        return -1;
    }

    boolean isInAny(List<Position> copies) {
        for (Position copy : copies) {
            if (isIn(copy)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the key was deleted, or left the deployment, before its slot moved. Nothing can undo that. */
    boolean isSettled() {
        return settled;
    }

    /** Returns the last step that deleted or overwrote the key without passing it on, or null. */
    @Nullable
    Move droppedBy() {
        return droppedBy;
    }

    /** Returns the last step that brought the write to another node, or null. */
    @Nullable
    Move lastImport() {
        return lastImport;
    }

    /** Returns the time of the last step, or {@link Long#MIN_VALUE}. */
    long lastStepNs() {
        return steps.isEmpty() ? Long.MIN_VALUE : steps.getLast().move.atNs();
    }
}
