package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotMove.Stage;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.client.SocketConnection.ErrorReplyException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves batches of slots between shards. The state of a move is in the {@link SlotRecord}s of both, so any driver can
 * continue it, and two drivers at once cost only time. Used by one thread at a time.
 *
 * <pre>
 * target   RESERVE, commit                   IMPORT .. ACCEPT         confirm, FINISH
 * source                    FREEZE, commit   EXPORT ..          HAND                    RELEASE
 * </pre>
 */
final class SlotTransfer {
    /** The time after which a copy is continued in the next round, so that the driver keeps doing its other work. */
    private static final long COPY_SLICE_MS = 1000;

    /** The longest wait for a chunk. A node can need that long to encode or decode a very large value. */
    private static final Duration MAX_CHUNK_TIMEOUT = Duration.ofMinutes(2);

    private final NodeAccess access;
    /** Doubles whenever it expires, until a stream has ended. */
    private Duration chunkTimeout = ShardMaster.REPLY_TIMEOUT;

    private @Nullable Stream unfinished;
    /** The moves whose other side no node had in the previous observation. */
    private Set<String> orphans = Set.of();

    SlotTransfer(NodeAccess access) {
        this.access = access;
    }

    /** Copies the functions and the definitions of modules that the target lacks. */
    void copyDefinitions(ShardMaster source, ShardMaster target) throws IOException {
        new Stream("", source, target).copyUntil(Long.MAX_VALUE);
    }

    /**
     * Begins to move a batch, and continues as far as possible.
     *
     * @param merge true if the target owns the slots, and the source only has keys of them
     * @param durability the request that shows that the target has enough copies of the keys
     */
    void begin(ShardMaster source, ShardMaster target, SlotSet batch, boolean merge, SlotRequest durability)
            throws IOException {
        SlotMove move = freeze(source, target, batch, merge, durability);
        if (copy(move, source, target)) {
            complete(move, source, target, durability);
        }
    }

    /** Gives a new shard its first slots. The source keeps their keys until that shard has its replicas. */
    void beginShard(ShardMaster source, ShardMaster target, SlotSet batch) throws IOException {
        SlotMove move = freeze(source, target, batch, false, SlotRequest.COMMIT);
        if (copy(move, source, target)) {
            handOver(move, source, target, SlotRequest.CONFIRM);
        }
    }

    /** Returns the target's part in a new move. */
    private SlotMove freeze(
            ShardMaster source, ShardMaster target, SlotSet batch, boolean merge, SlotRequest durability)
            throws IOException {

        source.change(SlotRequest.FENCE, 0); // no slot is frozen unless both shards can commit
        source.await(SlotRequest.COMMIT);
        long above = Math.max(source.record().serial(), source.shard().epoch());
        target.change(SlotRequest.RESERVE, above, source.shard(), merge, SlotRecord.format(batch));
        SlotMove move = Objects.requireNonNull(target.record().move());
        target.await(durability);
        if (target.partIn(move) == null) {
            throw new IOException("another machine is moving slots");
        }
        source.change(SlotRequest.FREEZE, move.frozenFor(target.shard()));
        return move;
    }

    /** Continues the moves that are open, and returns false if there are none. */
    boolean resume(Observation seen, SlotRequest durability) throws IOException {
        Set<String> earlier = orphans;
        orphans = new HashSet<>();
        IOException failure = null;
        boolean open = false;
        for (NodeReport master : Ownership.masters(seen)) {
            SlotMove move = master.move();
            try {
                if (move != null) {
                    open = true;
                    resume(seen, new ShardMaster(access, master), move, earlier, durability);
                }
            } catch (IOException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return open;
    }

    private void resume(
            Observation seen, ShardMaster master, SlotMove move, Set<String> earlier, SlotRequest durability)
            throws IOException {
        NodeReport peer = Ownership.masterOf(seen, move.peer());
        List<SlotMove> others = seen.reports().stream()
                .filter(node -> Ownership.shardOf(node).equals(move.peer()))
                .map(NodeReport::move)
                .filter(other -> other != null && other.id().equals(move.id()))
                .toList();
        boolean orphaned = others.isEmpty()
                && Ownership.isFullyKnown(seen)
                && orphans.add(move.id())
                && earlier.contains(move.id());
        if (move.isOutgoing()) {
            resumeSource(seen, master, move, others, orphaned);
        } else if (peer != null && peer.record() != null) {
            advance(move, new ShardMaster(access, peer), master, durability);
        } else if (move.stage() == Stage.RECEIVED || move.stage() == Stage.ACCEPTED) {
            complete(move, null, master, durability);
        } else if (orphaned) {
            master.change(SlotRequest.FINISH, move.id(), move.stage());
        }
    }

    /** Does what needs no master of the target. */
    private void resumeSource(
            Observation seen, ShardMaster source, SlotMove move, List<SlotMove> targets, boolean orphaned)
            throws IOException {
        SlotSet rest = new SlotSet(move.slots());
        String heir = "";
        for (NodeReport master : Ownership.masters(seen)) {
            SlotRecord record = master.record();
            int before = rest.count();
            if (record != null
                    && record.version() >= move.serial()
                    && !record.shard().equals(source.shard())) {
                rest.removeAll(Ownership.settledSlots(master));
            }
            heir = rest.count() < before ? master.id() : heir;
        }
        if (rest.isEmpty()) {
            source.change(SlotRequest.RELEASE, move.id(), heir);
        } else if (orphaned && seen.reports().stream().noneMatch(node -> hasReceived(node, move))) {
            source.change(SlotRequest.THAW, move.id());
        } else if (move.stage() == Stage.FROZEN
                && Ownership.masterOf(seen, move.peer()) == null
                && targets.stream().anyMatch(target -> target.stage() == Stage.ACCEPTED)) {
            source.change(SlotRequest.HAND, move.id(), ""); // two claims could keep the target from failing over
        }
    }

    /** Returns true for a copy that has finished a move as its target, even if its shard is not served now. */
    private static boolean hasReceived(NodeReport node, SlotMove move) {
        SlotRecord record = node.record();
        SlotMove open = node.move();
        return record != null
                && record.version() >= move.serial()
                && (open == null || !open.id().equals(move.id()))
                && !Ownership.common(record.held(), move.slots()).isEmpty();
    }

    /** Continues a move from the stage of its target. */
    private void advance(SlotMove move, ShardMaster source, ShardMaster target, SlotRequest durability)
            throws IOException {
        if (move.stage() == Stage.CANCELLED) {
            undo(move, source, target);
            return;
        } else if (move.stage() != Stage.ACCEPTED
                && source.partIn(move) == null
                && finishIfUnknown(move, source, target)) {
            return;
        }
        if ((move.stage() != Stage.RESERVED && move.stage() != Stage.IMPORTING) || copy(move, source, target)) {
            complete(move, source, target, durability);
        }
    }

    /** Ends a move at its target and returns true, if the source is certain never to have it. */
    private boolean finishIfUnknown(SlotMove move, ShardMaster source, ShardMaster target) throws IOException {
        source.change(SlotRequest.FENCE, move.serial());
        source.await(SlotRequest.COMMIT);
        if (source.partIn(move) != null) {
            return false;
        }
        target.change(SlotRequest.FINISH, move.id(), move.stage());
        return true;
    }

    /** Returns true when the target has all keys. If a node refuses, the source serves the slots again. */
    private boolean copy(SlotMove move, ShardMaster source, ShardMaster target) throws IOException {
        Stream stream = unfinished;
        unfinished = null;
        try {
            if (move.stage() == Stage.RESERVED) {
                source.await(SlotRequest.COMMIT);
            }
            if (stream == null || !stream.isFor(move, source, target)) {
                stream = new Stream(move.id(), source, target);
            }
            boolean complete = stream.copyUntil(access.nowMs() + COPY_SLICE_MS);
            unfinished = complete ? null : stream;
            return complete;
        } catch (ErrorReplyException refusal) {
            if (!refusal.hasCode(SlotRequest.REPEAT)) {
                cancel(move, source, target, refusal);
            }
            throw refusal;
        }
    }

    private void cancel(SlotMove move, ShardMaster source, ShardMaster target, IOException cause) {
        try {
            target.change(SlotRequest.FENCE, 0); // a cancellation that cannot be committed would keep the slots frozen
            target.await(SlotRequest.COMMIT);
            target.change(SlotRequest.CANCEL, move.id());
            undo(move, source, target);
        } catch (IOException e) {
            cause.addSuppressed(e); // the next round continues
        }
    }

    private void undo(SlotMove move, ShardMaster source, ShardMaster target) throws IOException {
        if (source.partIn(move) != null) {
            target.await(SlotRequest.COMMIT);
            SlotMove committed = target.partIn(move);
            if (committed == null || committed.stage() != Stage.CANCELLED) {
                return;
            }
            source.change(SlotRequest.THAW, move.id());
        }
        SlotMove cancelled = target.partIn(move);
        if (cancelled != null) {
            finishIfUnknown(cancelled, source, target);
        }
    }

    /** Makes a target that has all keys the owner. */
    private void handOver(SlotMove move, @Nullable ShardMaster source, ShardMaster target, SlotRequest durability)
            throws IOException {
        if (move.stage() != Stage.ACCEPTED) {
            if (source == null || source.record().owned().isEmpty()) {
                target.await(durability); // a shard without slots does not fail over, so it cannot keep the only copy
            }
            target.change(SlotRequest.ACCEPT, move.id());
        }
        SlotMove frozen = source == null ? null : source.partIn(move);
        if (source != null && frozen != null && frozen.stage() == Stage.FROZEN) {
            source.change(SlotRequest.HAND, move.id(), target.report().id());
        }
    }

    /** Hands the slots over, and deletes their keys at the source once enough copies of the target have them. */
    private void complete(SlotMove move, @Nullable ShardMaster source, ShardMaster target, SlotRequest durability)
            throws IOException {
        handOver(move, source, target, durability);
        target.await(durability);
        SlotMove confirmed = target.partIn(move);
        if (confirmed != null && confirmed.stage() == Stage.ACCEPTED) {
            target.change(SlotRequest.FINISH, move.id(), Stage.ACCEPTED);
            if (source != null && source.partIn(move) != null) {
                source.change(SlotRequest.RELEASE, move.id(), target.report().id());
            }
        }
    }

    /** The chunks of one attempt to copy. */
    private final class Stream {
        private final String id;
        private final ShardMaster source;
        private final ShardMaster target;
        private final String readToken;
        private final String writeToken;
        private long index;

        Stream(String id, ShardMaster source, ShardMaster target) throws IOException {
            this.id = id;
            this.source = source;
            this.target = target;
            readToken = source.ask(SlotRequest.EXPORT, id, !id.isEmpty()).text();
            writeToken = target.ask(SlotRequest.IMPORT, id).text();
        }

        boolean isFor(SlotMove move, ShardMaster from, ShardMaster to) {
            return id.equals(move.id())
                    && source.report().id().equals(from.report().id())
                    && target.report().id().equals(to.report().id());
        }

        /** Returns true at the end of the stream. */
        boolean copyUntil(long deadlineMs) throws IOException {
            do {
                byte[][] read = NodeAccess.utf8(SlotRequest.READ.command(readToken, index));
                byte[] chunk = send(source, SlotRequest.READ, read).getBytes(StandardCharsets.ISO_8859_1);
                send(target, SlotRequest.WRITE, SlotRequest.write(writeToken, index++, chunk));
                if (chunk.length == 0) {
                    chunkTimeout = id.isEmpty() ? chunkTimeout : ShardMaster.REPLY_TIMEOUT;
                    return true;
                }
            } while (access.nowMs() < deadlineMs);
            return false;
        }

        private String send(ShardMaster master, SlotRequest request, byte[][] command) throws IOException {
            long deadlineMs = access.nowMs() + chunkTimeout.toMillis();
            try {
                return master.send(request, chunkTimeout, command).text();
            } catch (IOException e) {
                if (access.nowMs() >= deadlineMs) {
                    chunkTimeout = Collections.min(List.of(chunkTimeout.multipliedBy(2), MAX_CHUNK_TIMEOUT));
                }
                throw e;
            }
        }
    }
}
