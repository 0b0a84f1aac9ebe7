package io.clusterjar.engine.recording;

import io.clusterjar.engine.recording.Lineage.Discard;
import io.clusterjar.engine.recording.Lineage.Event;
import io.clusterjar.engine.recording.Lineage.Term;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The positions of one node's data in memory and in its files, across restarts. Changed on the node's thread, and read
 * at safepoints.
 */
public final class NodeHistory implements DataHistory {
    /** The content of an RDB file, and the replication state that the file itself records. */
    private record Save(Position position, String id, long offset) {}

    private final RequestRecording recording;
    private final Lineage lineage;
    private final NodeRecorder recorder;
    private final String node;
    /** Null unless the node is running and has loaded its data. */
    private @Nullable ReplicationSource source;

    private int term;
    /** The changes of this term that did not advance the offset. */
    private long uncounted;

    private long lastOffset;
    /** The position in memory while the replication offset does not describe it. */
    private @Nullable Position fixed;
    /** The copies on disk while the node is down or loading. */
    private @Nullable List<Position> offline = List.of();
    /** True if the data is that of a master, even if the node has since been demoted or restarted. */
    private boolean authoritative;

    /** Those of the data in memory. Read by the threads of the node's replicas. */
    private volatile Deviations deviations = Deviations.NONE;

    private @Nullable Term resyncTerm;
    private Deviations resyncDeviations = Deviations.NONE;
    private @Nullable Save saved;
    private @Nullable Save saving;
    private @Nullable Save savingInBackground;
    private boolean saveCoversNextWrite;
    private Position checkpoint = Position.EMPTY;
    private Position pendingCheckpoint = Position.EMPTY;
    private int aofTerm;
    private long aofOffset;
    private long aofUncounted;
    private Deviations aofDeviations = Deviations.NONE;
    private Position aofBase = Position.EMPTY;
    private Position aofSynced = Position.EMPTY;
    private long fsyncedOffset = -1;
    /** Read by the thread of the migration's target. */
    private volatile Position exported = Position.UNKNOWN;

    NodeHistory(RequestRecording recording, NodeRecorder recorder, String node) {
        this.recording = recording;
        this.lineage = recording.lineage();
        this.recorder = recorder;
        this.node = node;
    }

    @Override
    public Position position() {
        ReplicationSource running = source;
        if (fixed != null || running == null) {
            return (fixed == null ? Position.EMPTY : fixed).with(deviations);
        }
        return lineage.at(term, running.offset(), uncounted).with(deviations);
    }

    /** Returns the position in memory or, if the node is down or loading, those of the files that it may load. */
    public List<Position> copies() {
        return offline == null ? List.of(position()) : offline;
    }

    /** Returns true if the node has loaded its data and has not stopped, other than by closing the deployment. */
    public boolean isOnline() {
        return offline == null;
    }

    /** Returns true if the node's data is that of a master, even if it has since been demoted. */
    public boolean isAuthoritative() {
        return authoritative;
    }

    /** Counts a change that a master has just made, and returns its mark in {@link #term}. */
    long advance() {
        ReplicationSource running = source;
        if (running == null) {
            return 0;
        }
        if (fixed != null || !authoritative) {
            beginTerm(running, position(), running.offset());
        }
        long offset = running.offset();
        if (offset == lastOffset && !running.hasBacklog()) {
            uncounted++;
        }
        lastOffset = offset;
        if (saveCoversNextWrite && saved != null) {
            saveCoversNextWrite = false;
            saved = new Save(position(), saved.id, saved.offset);
        }
        return offset + uncounted;
    }

    int term() {
        return term;
    }

    boolean isReplica() {
        return source != null && source.isReplica();
    }

    /** Counts a change that a client of this replica has just made, and returns its mark. */
    long advanceLocally() {
        long mark = recording.nextLocalWrite();
        deviations = deviations.with(node, new Position(Position.LOCAL_TERM, mark), 1, Deviations.ANY_KEY);
        return mark;
    }

    /**
     * Notes that this replica has not applied the end of the stream that it has received.
     *
     * @param lengthBytes the length of the failed command or transaction
     * @param keyHash the key of the one command of a transaction that has failed, or {@link Deviations#ANY_KEY}
     */
    void skip(long lengthBytes, long keyHash) {
        if (source != null && fixed == null) {
            deviations = deviations.with(node, lineage.at(term, source.receivedOffset(), 0), lengthBytes, keyHash);
        }
    }

    void endIteration() {
        saveCoversNextWrite = false;
    }

    private void beginTerm(ReplicationSource running, Position parent, long startOffset) {
        term = lineage.begin(running.replicationId(), node, parent, startOffset, recording.nowNs());
        uncounted = 0;
        lastOffset = running.offset();
        fixed = null;
        authoritative = true;
    }

    private void follow(@Nullable Term masterTerm) {
        term = masterTerm == null ? 0 : masterTerm.number();
        fixed = masterTerm == null ? Position.UNKNOWN : null;
        if (masterTerm != null && !recorder.clusterRole().isInCluster()) {
            lineage.revokePromotion(node, masterTerm);
        }
        uncounted = 0;
        authoritative = false;
    }

    private void discard(Event event, String master, List<Position> before, List<Position> after) {
        if ((authoritative || deviations.hasLocalWrites()) && !before.isEmpty()) {
            lineage.add(new Discard(event, recording.nowNs(), node, master, before, after));
        }
    }

    /** Forgets the deviations, when the writes that they concern are no longer recorded. */
    void clearDeviations() {
        deviations = Deviations.NONE;
    }

    // ---- lifecycle

    /** Joins a node that is already running. Masters must join before their replicas. */
    public void join(ReplicationSource running) {
        source = running;
        offline = null;
        if (running.isReplica()) {
            Term masterTerm = lineage.termOf(running.replicationId());
            follow(masterTerm);
            fixed = masterTerm == null ? Position.EMPTY : null; // no write has been recorded yet
        } else {
            beginTerm(running, Position.EMPTY, running.offset());
        }
    }

    /** Joins a node that is down. */
    public void joinOffline() {
        offline = List.of(Position.EMPTY);
    }

    /**
     * Called when the node has loaded its files.
     *
     * @param id the replication ID in those files, or null
     * @param offset the replication offset in those files
     */
    public void onStarted(ReplicationSource running, Origin origin, @Nullable String id, long offset, boolean master) {
        Position loaded = switch (origin) {
            case NOTHING -> Position.EMPTY;
            case RDB -> positionOfRdb(id, offset);
            case AOF -> aofWritten();
            case CHECKPOINT -> checkpoint;
        };
        if (offline != null) {
            discard(Event.RESTART, "", offline, List.of(loaded));
        }
        if (origin == Origin.NOTHING) {
            saved = null;
            checkpoint = Position.EMPTY;
        }
        if (origin != Origin.AOF) {
            setAof(origin == Origin.CHECKPOINT ? loaded : Position.EMPTY); // a new AOF starts from a checkpoint
            aofSynced = aofBase;
        }
        fsyncedOffset = -1;
        boolean restarted = offline != null && !offline.isEmpty();
        source = running;
        offline = null;
        deviations = loaded.deviations();
        fixed = loaded;
        if (restarted) {
            recorder.addHandover(Handover.Kind.RESTART, node, running);
        }
        if (master) {
            beginTerm(running, loaded, id == null ? running.offset() : offset);
        }
    }

    /** The file is the last one saved, unless it names another state: a test may have put a backup in its place. */
    private Position positionOfRdb(@Nullable String id, long offset) {
        if (saved != null && (id == null || saved.id.equals(id) && saved.offset == offset)) {
            return saved.position;
        }
        Term known = lineage.termOf(id);
        return known == null ? Position.EMPTY : lineage.at(known.number(), offset, 0);
    }

    /** Called when the node's process has ended. */
    public void onTerminated(boolean cleanly, boolean usesAof) {
        Position last = position();
        source = null;
        fixed = last;
        if (offline == null && !recording.isClosed()) {
            offline = usesAof ? List.of(aofWritten()) : allFiles();
            discard(cleanly ? Event.SHUTDOWN : Event.CRASH, "", List.of(last), offline);
        }
    }

    private List<Position> allFiles() {
        return List.of(aofWritten(), checkpoint, saved == null ? Position.EMPTY : saved.position);
    }

    /** Called after {@link #onTerminated} if the files have lost what was not fsynced. */
    public void onPowerLoss() {
        List<Position> before = copies();
        setAof(aofSynced);
        offline = before.size() == 1 ? List.of(aofSynced) : allFiles();
        discard(Event.POWER_LOSS, "", before, offline);
    }

    /** Returns the action to run after {@link #onTerminated} if the files have returned to their current content. */
    public Runnable rememberFiles() {
        Position oldAof = aofWritten();
        Position oldCheckpoint = checkpoint;
        Save oldSave = saved;
        return () -> {
            setAof(oldAof);
            aofSynced = oldAof;
            checkpoint = oldCheckpoint;
            saved = oldSave;
        };
    }

    // ---- replication

    @Override
    public void onNewId() {
        ReplicationSource running = source;
        if (running != null && !running.isReplica()) {
            Term followed = authoritative || recorder.clusterRole().isInCluster() ? null : lineage.term(term);
            if (followed != null) {
                recorder.addHandover(Handover.Kind.FORCED, followed.node(), running);
            }
            beginTerm(running, position(), running.offset());
        }
    }

    @Override
    public void onPromoting(Handover.Kind kind, String masterId) {
        ClusterRole master = recording.findClusterNode(masterId);
        if (source != null && master != null) {
            recorder.addHandover(kind, master.node(), source);
        }
    }

    @Override
    public void onContinued() {
        if (source != null) {
            follow(lineage.termOf(source.replicationId()));
        }
    }

    @Override
    public void onResyncStarted(@Nullable String id, String endpoint) {
        resyncTerm = lineage.termOf(id);
        NodeRecorder master = recording.find(endpoint);
        resyncDeviations = master == null ? Deviations.NONE : master.history().deviations;
    }

    @Override
    public void onFlushed() {
        discard(Event.RESYNC, resyncSource(), List.of(position()), List.of());
        authoritative = false;
        fixed = Position.EMPTY;
        deviations = Deviations.NONE;
    }

    @Override
    public void onResynced(long offset) {
        Term master = resyncTerm;
        Position received = master == null ? Position.UNKNOWN : lineage.at(master.number(), offset, 0);
        discard(Event.RESYNC, resyncSource(), List.of(position()), List.of(received.with(resyncDeviations)));
        deviations = resyncDeviations;
        follow(master);
        resyncTerm = null;
        fsyncedOffset = -1;
    }

    private String resyncSource() {
        return resyncTerm == null ? "" : resyncTerm.node();
    }

    // ---- persistence

    @Override
    public void onSaveStarted(boolean background) {
        ReplicationSource running = source;
        Save started = running == null ? saved : new Save(position(), running.replicationId(), running.offset());
        if (background) {
            savingInBackground = started;
        } else {
            saving = started;
        }
    }

    @Override
    public void onSaved(boolean background) {
        saved = background ? savingInBackground : saving;
    }

    @Override
    public void onSavedByCommand() {
        saveCoversNextWrite = true;
    }

    @Override
    public void onCheckpointStarted() {
        pendingCheckpoint = source == null ? checkpoint : position();
    }

    @Override
    public void onCheckpointCommitted() {
        checkpoint = pendingCheckpoint;
    }

    @Override
    public void onAofWritten(long fsynced) {
        ReplicationSource running = source;
        if (running == null || fixed != null) {
            return;
        }
        aofTerm = term;
        aofOffset = running.offset();
        aofUncounted = uncounted;
        aofDeviations = deviations;
        if (fsynced > fsyncedOffset) {
            fsyncedOffset = fsynced;
            advanceSynced(lineage.at(term, fsynced, uncounted).with(deviations));
        }
    }

    private void advanceSynced(Position durable) {
        if (!lineage.contains(aofSynced, durable)) {
            aofSynced = durable;
        }
    }

    @Override
    public void onAofRewritten(Position base, boolean continuous) {
        if (continuous) {
            advanceSynced(base);
        } else {
            setAof(base);
            aofSynced = base;
            fsyncedOffset = -1;
        }
    }

    private void setAof(Position content) {
        aofBase = content;
        aofTerm = 0;
    }

    private Position aofWritten() {
        return aofTerm == 0
                ? aofBase
                : lineage.at(aofTerm, aofOffset, aofUncounted).with(aofDeviations);
    }

    // ---- slot migration

    @Override
    public void onKeysExported() {
        exported = position();
    }

    Position exported() {
        return exported;
    }

    @Override
    public void onKeyMigrated(byte[] key) {
        recorder.addKeyMove(Move.Kind.KEY_MIGRATED, key, 0, key.length, Position.EMPTY);
    }

    @Override
    public void onKeyDropped(byte[] key) {
        recorder.addKeyMove(Move.Kind.KEY_DROPPED, key, 0, key.length, Position.EMPTY);
    }

    @Override
    public void onKeyReturned(byte[] key) {
        recording.evicted().setInconclusive();
        recorder.addKeyMove(Move.Kind.KEY_IMPORTED, key, 0, key.length, Position.UNKNOWN);
    }

    @Override
    public void onSlotsExported(SlotSet slots) {
        recorder.clusterRole().onMigrating(slots);
        recorder.setExported(slots);
        recording.addExport(slots, position());
    }

    @Override
    public void onSlotsImported(SlotSet slots) {
        recorder.clusterRole().onMigrating(slots);
        Position from = recording.exportOf(slots);
        for (SlotSpan span : slots.ranges()) {
            recorder.addMove(Move.Kind.SLOTS_IMPORTED, span.first(), span.last(), 0, from);
        }
    }

    @Override
    public void onSlotDeleted(int slot) {
        recorder.addMove(Move.Kind.SLOTS_DELETED, slot, slot, 0, Position.EMPTY);
    }

    /** Called when slots without keys have passed to another shard. */
    public void onSlotsReleased(SlotSet slots) {
        for (SlotSpan span : slots.ranges()) {
            recorder.addMove(Move.Kind.SLOTS_RELEASED, span.first(), span.last(), 0, Position.EMPTY);
        }
    }
}
