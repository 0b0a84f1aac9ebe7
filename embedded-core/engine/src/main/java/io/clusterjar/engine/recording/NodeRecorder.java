package io.clusterjar.engine.recording;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.port.net.UndeliveredBytes;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One node's part of a {@link RequestRecording}, across restarts. Writes and other requests have separate rings, so that
 * reads cannot evict writes. A third ring has an outline of each script and transaction, because a long one evicts
 * itself from the first. Changed on the node's thread, and read at safepoints.
 */
public final class NodeRecorder {
    public static final int WRITE = RecordLog.WRITE;
    public static final int IN_TRANSACTION = RecordLog.IN_TRANSACTION;
    public static final int IN_SCRIPT = RecordLog.IN_SCRIPT;
    public static final int UNIT = RecordLog.UNIT;
    public static final int MUTED = RecordLog.MUTED;

    /** A shorter delay of a request is not recorded. */
    private static final long MIN_DELAY_NS = 20_000_000;

    private static final int CHANGES = WRITE | UNIT | IN_TRANSACTION | IN_SCRIPT;

    private final RequestRecording recording;
    private final String node;
    private final NodeHistory history;
    private final ClusterRole clusterRole;
    private final Pauses pauses;
    private final RecordLog writes;
    private final RecordLog others;
    private final RecordLog outlines;
    private final DelayedReplies delayedReplies = new DelayedReplies();
    private final KeyFinder keyFinder = new KeyFinder();
    private final Map<Integer, ReplyProgress> connections = new LinkedHashMap<>();
    /** By client index. Unlike the records, these are never evicted. */
    private final Map<Integer, WriteTally> tallies = new LinkedHashMap<>();

    private int lastConnection;
    private boolean feedsOutsideReplica;
    private @Nullable SlotSet exportedSlots;

    /** The context of the current write. */
    private int database;

    private long inputDelayNs;
    private long sinceCloseNs;
    private long unansweredNs;

    NodeRecorder(
            RequestRecording recording, String node, ChunkPool writePool, ChunkPool otherPool, ChunkPool outlinePool) {
        this.recording = recording;
        this.node = node;
        history = new NodeHistory(recording, this, node);
        clusterRole = new ClusterRole(recording, node);
        pauses = new Pauses(recording);
        writes = new RecordLog(writePool, node);
        others = new RecordLog(otherPool, node);
        outlines = new RecordLog(outlinePool, node);
    }

    public RequestRecording recording() {
        return recording;
    }

    public NodeHistory history() {
        return history;
    }

    public ClusterRole clusterRole() {
        return clusterRole;
    }

    public Pauses pauses() {
        return pauses;
    }

    // ---- connections

    /**
     * Registers a connection.
     *
     * @param sentBytes returns the number of bytes written to its stream
     * @param undeliveredBytes counts those that have not reached the client
     */
    public ReplyProgress open(String endpoint, LongSupplier sentBytes, UndeliveredBytes undeliveredBytes) {
        ReplyProgress progress = new ReplyProgress(++lastConnection, endpoint, recording, sentBytes, undeliveredBytes);
        connections.put(progress.connection, progress);
        return progress;
    }

    public void close(ReplyProgress progress) {
        if (connections.remove(progress.connection) != null) {
            progress.close();
            if (progress.deliveredBytes() < progress.lastReplyEndBytes) {
                progress.closedNs = recording.nowNs();
                recording.addClosed(node, progress);
            }
        }
    }

    /** Closes all connections, when the node's process has ended. */
    public void closeAll() {
        for (ReplyProgress progress : List.copyOf(connections.values())) {
            close(progress);
        }
    }

    @Nullable
    ReplyProgress connection(int number) {
        return connections.get(number);
    }

    /** Labels the connection's next records with its current client name. */
    @SuppressWarnings({"ReferenceEquality", "StringEquality"}) // an equal copy only repeats the look-up
    public void identify(ReplyProgress from, String clientName) {
        if (from.clientName != clientName) {
            from.client = recording.clientIndex(from.endpoint, clientName);
            from.clientName = clientName;
            WriteTally tally = tallies.get(from.client);
            if (tally == null) {
                tally = new WriteTally();
                tallies.put(from.client, tally);
            }
            from.tally = tally;
        }
    }

    // ---- requests

    /**
     * Starts the record of a request that has changed data, and returns flags to add to those of the request.
     *
     * @param inputDelayNs the time since the client sent it
     * @param sinceCloseNs the time since the client closed the connection, or -1
     * @param unansweredNs the result of {@link #addDelayedReply}, or 0
     */
    public int beginWrite(WrittenKeys keys, long inputDelayNs, long sinceCloseNs, long unansweredNs) {
        database = keys.database();
        this.inputDelayNs = inputDelayNs;
        this.sinceCloseNs = sinceCloseNs;
        this.unansweredNs = unansweredNs;
        appendContext(writes);
        return RecordLog.flagsOf(keys);
    }

    private void appendContext(RecordLog log) {
        if (database != 0 || inputDelayNs >= MIN_DELAY_NS || sinceCloseNs >= 0 || unansweredNs >= MIN_DELAY_NS) {
            log.appendContext(
                    database,
                    millis(Math.max(0, inputDelayNs)),
                    sinceCloseNs < 0 ? -1 : millis(sinceCloseNs),
                    millis(unansweredNs));
        }
    }

    /** Notes a write whose reply a fault will delay; see {@link DelayedReplies#add}. */
    public long addDelayedReply(ReplyProgress from, Args args, long startBytes, long nowNs) {
        return delayedReplies.add(from, args, startBytes, nowNs);
    }

    private static int millis(long ns) {
        return (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(ns));
    }

    /** Completes the record that {@link #beginWrite} has started, after the request has been added. */
    public void endWrite(int flags, WrittenKeys keys, Args args) {
        if ((flags & RecordLog.KEYS_FOLLOW) != 0) {
            writes.appendKeys(keys, args);
        }
    }

    /**
     * Records a request without secrets and without an error reply.
     *
     * @param command the index from {@link RequestRecording#commandIndex}
     * @param replyEndBytes the end of the reply in the connection's output
     */
    public void add(
            ReplyProgress from, int flags, int command, CommandSpec spec, Args args, long atNs, long replyEndBytes) {
        RecordLog log = (flags & CHANGES) != 0 ? writes : others;
        long identity = RecordLog.identity(flags, command, from.client);
        if (!log.tryAppend(identity, args)) {
            log.append(identity, args, keyIndex(spec, args), null, Bytes.EMPTY);
        }
        stamp(log, from, flags, atNs, replyEndBytes);
        outline(from, flags, command);
    }

    /** Records any request. {@code spec} is null for an unknown command, and {@code error} is empty on success. */
    public void add(
            ReplyProgress from,
            int flags,
            @Nullable CommandSpec spec,
            Args args,
            @Nullable BitSet secrets,
            byte[] error,
            long atNs,
            long replyEndBytes) {
        RecordLog log = (flags & CHANGES) != 0 ? writes : others;
        int command = spec == null ? 0 : recording.commandIndex(spec);
        int outcome = error.length == 0 ? flags : flags | RecordLog.ERROR;
        long identity = RecordLog.identity(outcome, command, from.client);
        log.append(identity, args, spec == null ? 0 : keyIndex(spec, args), secrets, error);
        stamp(log, from, outcome, atNs, replyEndBytes);
        outline(from, flags, command);
    }

    /** Copies the last record if it is a script or transaction, or its first write with that command. */
    private void outline(ReplyProgress from, int flags, int command) {
        if ((flags & UNIT) != 0) {
            from.nestedCommands.clear();
        } else if ((flags & (IN_TRANSACTION | IN_SCRIPT)) != 0 && !from.nestedCommands.get(command)) {
            from.nestedCommands.set(command);
        } else {
            return;
        }
        appendContext(outlines);
        outlines.appendLastOf(writes);
    }

    private void stamp(RecordLog log, ReplyProgress from, int flags, long atNs, long replyEndBytes) {
        long mark = 0;
        boolean local = false;
        if ((flags & (WRITE | UNIT)) != 0) {
            local = history.isReplica();
            mark = local ? history.advanceLocally() : history.advance();
            from.lastWriteEndBytes = replyEndBytes;
            from.lastWriteNs = atNs;
            exportedSlots = null;
            count(from, flags);
        } else if ((flags & (IN_TRANSACTION | IN_SCRIPT)) != 0) {
            from.nestedWrites++;
        }
        from.lastReplyEndBytes = replyEndBytes;
        log.stamp(atNs, from.connection, local ? Position.LOCAL_TERM : history.term(), mark, replyEndBytes);
    }

    private static void count(ReplyProgress from, int flags) {
        int count = RecordLog.writeCount(flags, from.nestedWrites);
        from.nestedWrites = 0;
        if ((flags & (RecordLog.ERROR | MUTED)) == 0) {
            from.tally.acknowledged += count;
        } else if ((flags & MUTED) != 0) {
            from.tally.unanswered += count;
        } else {
            from.tally.refused += count;
        }
    }

    /** Counts a write command that was rejected before it changed data. */
    public void addRefusedWrite(ReplyProgress from) {
        from.tally.refused++;
    }

    /** Adds this node's tallies to sums that are indexed by client, and reports its open connections. */
    void addTallies(List<WriteTally> sums, UndeliveredWrites undelivered) {
        tallies.forEach((client, tally) -> sums.get(client).add(tally));
        connections.values().forEach(progress -> undelivered.inspect(node, progress));
    }

    private int keyIndex(CommandSpec spec, Args args) {
        return spec.hasKeys() && spec.acceptsArgCount(args.count()) && keyFinder.findEffective(spec, args) > 0
                ? keyFinder.argIndex(0)
                : 0;
    }

    /** Counts an error reply. */
    public void addError(ReplyProgress from, String command, byte[] error, long atNs) {
        recording.errors().add(node, recording.client(from.client), command, error, atNs);
    }

    // ---- replication

    /** Records that this replica has failed to apply the last command or transaction, which has that length. */
    public void addSkipped(long lengthBytes) {
        history.skip(lengthBytes, Deviations.ANY_KEY);
    }

    /** Records that this replica has failed to apply one command of the last transaction, which has that length. */
    public void addSkipped(long lengthBytes, CommandSpec spec, Args args) {
        int key = keyIndex(spec, args);
        if (key > 0) {
            history.skip(lengthBytes, RecordLog.hash(args.buffer(), args.offset(key), args.length(key)));
        }
    }

    /** Records that a cluster node outside the deployment replicates this node. */
    public void addOutsideReplica() {
        feedsOutsideReplica = true;
    }

    /** Returns true if a replica outside the deployment may have writes that this node has given up. */
    public boolean feedsOutsideReplica() {
        return feedsOutsideReplica;
    }

    /** Records that this node, with the data of its {@link #history}, takes the place of {@code master}. */
    void addHandover(Handover.Kind kind, String master, ReplicationSource state) {
        boolean isTakeover = kind == Handover.Kind.FORCED && clusterRole().isInCluster();
        recording
                .lineage()
                .add(new Handover(
                        kind,
                        recording.nowNs(),
                        master,
                        node,
                        state.replicationId(),
                        state.offset(),
                        history.position(),
                        recording.lineage().lastTerm(),
                        isTakeover ? clusterRole().announceTakeover(master) : null));
    }

    // ---- migration

    /** Records that {@code RESTORE-ASKING} has stored a key that the given endpoint sent. */
    public void addImport(String sourceEndpoint, Args args, WrittenKeys keys) {
        if (keys.count() == 0 || keys.ttlBeforeMs(0) != KeyChange.ABSENT) {
            recording.evicted().setInconclusive();
        }
        NodeRecorder source = recording.find(sourceEndpoint);
        Position from = source == null ? Position.UNKNOWN : source.history.exported();
        addKeyMove(Move.Kind.KEY_IMPORTED, args.buffer(), args.offset(1), args.length(1), from);
    }

    void setExported(SlotSet slots) {
        exportedSlots = new SlotSet(slots);
    }

    /** Returns true if an atomic migration has sent all data of the slot, and no client has written since. */
    public boolean isExported(int slot) {
        return exportedSlots != null && exportedSlots.get(slot);
    }

    /** Records that migrations have taken all slots and keys of this node, whose data thus no longer matters. */
    public void addDrained() {
        recording.evicted().addDrained(node, history.position());
    }

    void addKeyMove(Move.Kind kind, byte[] buffer, int offset, int length, Position from) {
        int slot = Slots.slotOf(buffer, offset, length);
        addMove(kind, slot, slot, RecordLog.hash(buffer, offset, length), from);
    }

    void addMove(Move.Kind kind, int firstSlot, int lastSlot, long keyHash, Position from) {
        if (kind != Move.Kind.SLOTS_RELEASED) { // a master that releases its last slot may be a replica by now
            history.advance();
        }
        if (kind == Move.Kind.KEY_IMPORTED || kind == Move.Kind.SLOTS_IMPORTED) {
            recording.evicted().addImport(history.position());
        } else if (kind == Move.Kind.KEY_DROPPED || kind == Move.Kind.SLOTS_DELETED && !isExported(firstSlot)) {
            recording.evicted().setInconclusive();
        }
        writes.append(new Move(
                kind,
                recording.nextMove(),
                recording.nowNs(),
                node,
                firstSlot,
                lastSlot,
                keyHash,
                history.position(),
                from));
    }

    // ---- maintenance

    public void endIteration() {
        history.endIteration();
    }

    void publish() {
        writes.publish();
        others.publish();
        outlines.publish();
    }

    void clear() {
        writes.clear();
        others.clear();
        outlines.clear();
        tallies.clear();
        delayedReplies.clear();
        feedsOutsideReplica = false;
        history.clearDeviations();
        connections.values().forEach(progress -> progress.clientName = null);
    }
}
