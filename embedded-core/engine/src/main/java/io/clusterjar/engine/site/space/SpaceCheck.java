package io.clusterjar.engine.site.space;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.port.disk.DiskBudget.Level;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.util.Bytes;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Refuses the writes that can add data before the disk is full. Confined to the node's thread. */
public final class SpaceCheck implements CommandCheck {
    private static final String ADVICE = "Delete keys or other files, or use a larger disk";
    private static final Rejection FULL = Rejection.of(
            "MISCONF The disk is nearly full, and its remaining space is needed to rewrite the AOF. " + ADVICE);
    private static final Rejection REPLICAS_FULL =
            Rejection.of("MISCONF The disks of too many replicas are nearly full. " + ADVICE);
    private static final Rejection OUTBOX_FULL = Rejection.of(EventKeys.FULL + " " + EventKeys.DISK_FULL);

    private final NodeSpace space;
    private final boolean holdsOutbox;
    private final int copies;

    /** Whether each connected replica has reported a full disk. Only the counts are read. */
    private final Map<Connection, Boolean> replicas = new HashMap<>();

    private boolean replicasFull;

    /**
     * Installs the check.
     *
     * @param holdsOutbox true for the private node of an outbox, which refuses only new events
     * @param copies the number of copies of a shard, or 0 outside a site
     */
    public SpaceCheck(Engine engine, NodeSpace space, boolean holdsOutbox, int copies) {
        this.space = space;
        this.holdsOutbox = holdsOutbox;
        this.copies = copies;
        engine.conditions().setCheck(Stage.SPACE, this);
    }

    /** A replica that stops for lack of space confirms nothing, so a majority must keep enough for the deletions. */
    public void onReplicaReport(Connection replica, boolean isFull) {
        Boolean before = replicas.put(replica, isFull);
        if (before == null) {
            replica.onClosed(() -> {
                replicas.remove(replica);
                countReplicas();
            });
        }
        if (before == null || before != isFull) {
            countReplicas();
        }
    }

    private void countReplicas() {
        int full = Collections.frequency(replicas.values(), true);
        replicasFull = full > 0 && 1 + replicas.size() - full <= copies / 2;
    }

    /** Returns true if this master refuses writes because of the disks of its replicas. */
    public boolean areReplicasFull() {
        return replicasFull;
    }

    @Override
    public int flagMask() {
        return CommandFlag.WRITE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        if (holdsOutbox) {
            return request.args().is(0, "xadd") && !space.tryAdd(request.lengthBytes(), Level.NO_EVENTS)
                    ? OUTBOX_FULL
                    : null;
        } else if (request.hasAny(CommandFlag.DENYOOM)) {
            if (isForEvents(request)) {
                return null;
            }
            return replicasFull ? REPLICAS_FULL : space.tryAdd(request.lengthBytes(), Level.NO_GROWTH) ? null : FULL;
        }
        // A script that begins with a deletion can then write anything.
        return request.caller().isNested() && space.level() == Level.EXHAUSTED && !isForEvents(request) ? FULL : null;
    }

    /** Returns true for a command of a script that delivers events. */
    private static boolean isForEvents(Request request) {
        Args args = request.args();
        return request.caller().isNested()
                && args.count() > 1
                && Bytes.startsWith(args.buffer(), args.offset(1), args.length(1), EventKeys.PREFIX);
    }
}
