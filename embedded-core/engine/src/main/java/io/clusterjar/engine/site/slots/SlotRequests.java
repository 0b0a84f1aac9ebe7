package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.scripting.ScriptingService;
import io.clusterjar.engine.site.request.RequestRight;
import io.clusterjar.engine.site.request.Waiters;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Copy;
import io.clusterjar.engine.site.rules.MasterRules;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotMove.Stage;
import io.clusterjar.engine.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements each {@link SlotRequest}. Confined to the node's thread. */
public final class SlotRequests {
    /** The limits of one move. A move has at least one slot. */
    static final int MAX_MOVE_SLOTS = 512;

    static final int MAX_MOVE_KEYS = 2000;
    static final int MAX_MOVE_BYTES = 4 << 20;

    private static final long MAX_TIMEOUT_MS = 60_000;

    /** The changes of this node's role that a request needs. */
    public interface Role {
        /** Makes this master a free node without a history. */
        void leaveShard();

        /** Lets this free node begin a term. */
        void beginShard();
    }

    private final Engine engine;
    private final ClusterAgent cluster;
    private final Replication replication;
    private final AppendOnlyFile aof;
    private final Disk disk;
    private final ScriptingService scripts;
    private final Copy copy;
    private final MasterRules master;
    private final SlotOwner owner;
    private final Role role;
    private final SlotStreams streams;
    private final Waiters commits;

    public SlotRequests(
            Engine engine,
            ClusterAgent cluster,
            Replication replication,
            AppendOnlyFile aof,
            Disk disk,
            ScriptingService scripts,
            Copy copy,
            MasterRules master,
            SlotOwner owner,
            Role role) {
        this.engine = engine;
        this.cluster = cluster;
        this.replication = replication;
        this.aof = aof;
        this.disk = disk;
        this.scripts = scripts;
        this.copy = copy;
        this.master = master;
        this.owner = owner;
        this.role = role;
        streams = new SlotStreams(engine, master, owner);
        commits = new Waiters(engine.blockedClients());
    }

    /** Replies to the requests whose records are now committed. */
    public void check() {
        commits.check();
    }

    public void onTick() {
        streams.onTick();
        commits.check();
    }

    public CallOutcome run(EngineCall call, SlotRequest request, List<String> words) {
        requireAllRights(call);
        String first = words.get(0);
        if (request == SlotRequest.SCRIPTS) {
            return call.reply().bulks(scripts.scriptsAfter(first, SlotExporter.CHUNK_BYTES));
        } else if (request == SlotRequest.WEIGH) {
            return call.reply()
                    .bulk(SlotWeight.of(engine, SlotRecord.parseSlots(first)).toString());
        } else if (request == SlotRequest.YIELD && !master.isActive()) {
            giveUp(Ballot.parse(first), SlotRecord.parseSlots(words.get(1)));
            return call.reply().ok();
        } else if (!owner.mayWrite() || (!master.isActive() && request != SlotRequest.FOUND)) {
            throw new CommandError(SlotRequest.REPEAT + " This node is not a master that accepts writes");
        }
        switch (request) {
            case COMMIT, CONFIRM -> {
                return commit(call, Long.parseLong(first), request == SlotRequest.CONFIRM);
            }
            case MEASURE -> {
                return call.reply().bulk(SlotRecord.format(measure(SlotRecord.parseSlots(first))));
            }
            case EXPORT -> {
                return call.reply().bulk(openExport(first, Boolean.parseBoolean(words.get(1))));
            }
            case IMPORT -> {
                return call.reply().bulk(openImport(first));
            }
            case READ -> {
                return streams.read(call, first, Long.parseLong(words.get(1)));
            }
            case WRITE -> {
                return streams.write(
                        call,
                        first,
                        Long.parseLong(words.get(1)),
                        call.args().copy(call.args().count() - 1));
            }
            case GOAL -> setGoal(Long.parseLong(first), words.get(1), SlotRecord.parseSlots(words.get(2)));
            case FOUND -> found(Long.parseLong(first), words.get(1));
            case FENCE -> write(record().withSerial(Long.parseLong(first)));
            case RESERVE ->
                reserve(
                        Long.parseLong(first),
                        Ballot.parse(words.get(1)),
                        Boolean.parseBoolean(words.get(2)),
                        SlotRecord.parseSlots(words.get(3)));
            case FREEZE -> freeze(SlotMove.parse(first));
            case ACCEPT -> accept(move(first, Stage.RECEIVED));
            case HAND -> hand(move(first, Stage.FROZEN, Stage.HANDED), heir(words.get(1)));
            case RELEASE -> release(move(first, Stage.FROZEN, Stage.HANDED), heir(words.get(1)));
            case FINISH -> finish(move(first, Stage.valueOf(words.get(1))));
            case CANCEL -> cancel(move(first, Stage.RESERVED, Stage.IMPORTING));
            case THAW -> thaw(move(first, Stage.FROZEN, Stage.HANDED));
            case TAKE -> take(SlotRecord.parseSlots(first));
            case YIELD -> giveUp(Ballot.parse(first), SlotRecord.parseSlots(words.get(1)));
            case SCRIPTS, WEIGH -> throw new AssertionError(request);
        }
        return call.reply().bulk(Objects.toString(owner.record(), ""));
    }

    /** The requests read and write every key, which the right to replicate must not imply. */
    private void requireAllRights(EngineCall call) {
        if (!RequestRight.ALL.isHeld(engine, call)) {
            throw new CommandError("NOPERM Moving slots needs a user with all permissions");
        }
    }

    private SlotRecord record() {
        SlotRecord record = owner.record();
        if (record == null) {
            throw new CommandError("ERR This shard has no record of its slots");
        }
        return record;
    }

    private SlotMove move(String id, Stage... stages) {
        SlotMove move = record().move();
        if (move == null || !move.id().equals(id) || !List.of(stages).contains(move.stage())) {
            throw new CommandError("ERR The move " + id + " is not in the stage " + List.of(stages));
        }
        return move;
    }

    private void write(SlotRecord next) {
        owner.write(next, null);
    }

    private ClusterState state() {
        return cluster.state();
    }

    private @Nullable KnownNode heir(String id) {
        KnownNode node = state().lookup(id);
        return node == null || node.isMyself() || !node.isMaster() ? null : node;
    }

    private void setGoal(long number, String goal, SlotSet expected) {
        SlotRecord record = owner.record();
        if (record == null) {
            if (!state().myself().slots().equals(expected)) {
                throw new CommandError(SlotRequest.REPEAT + " The slots of this master have changed");
            }
            Ballot shard = Objects.requireNonNull(copy.term()).origin();
            write(new SlotRecord(shard, 0, state().currentEpoch(), expected, null, number, goal));
        } else if (number > record.goalNumber()) {
            write(record.withGoal(number, goal));
        }
        aof.requestFsync(replication.offset());
    }

    private void found(long number, String goal) {
        SlotRecord record = owner.record();
        if (state().myself().isReplica()
                || !state().myself().slots().isEmpty()
                || engine.dataset().databases().size() > 0
                || (record != null && (record.move() != null || !record.owned().isEmpty()))) {
            throw new CommandError("ERR This node is not free");
        }
        leaveShard();
        role.beginShard();
        if (!master.isActive()) {
            throw new CommandError("ERR Cannot store a term in the AOF");
        }
        setGoal(number, goal, new SlotSet());
    }

    /** The new epoch gives the next history of this node another origin, so no earlier record counts in it. */
    private void leaveShard() {
        state().unassignSlots(state().myself());
        state().closeAllSlots();
        state().bumpEpoch();
        state().resetIds(cluster.id(), NodeIds.random(engine.env().random()));
        engine.dataset().flush();
        role.leaveShard();
        owner.publish();
    }

    private CallOutcome commit(EngineCall call, long timeoutMs, boolean byAllCopies) {
        if (timeoutMs < 1 || timeoutMs > MAX_TIMEOUT_MS) {
            throw new CommandError("ERR timeout is out of range");
        }
        SlotRecord record = record();
        SlotMove move = record.move();
        if (move != null && isUnchecked(move)) {
            return call.reply().status(record.toString());
        }
        Ballot term = master.ballot();
        long offset = replication.offset();
        aof.requestFsync(offset);
        master.requestFsync(offset);
        return commits.await(
                call,
                timeoutMs,
                () -> term.equals(master.ballot())
                                && (byAllCopies ? master.isConfirmed(offset) : master.isCommitted(offset))
                        ? record.toString()
                        : null,
                () -> "NOREPLICAS Too few copies of the shard have fsynced its data");
    }

    private boolean isUnchecked(SlotMove move) {
        return engine.env()
                .config()
                .isInjected(
                        move.isOutgoing()
                                ? InjectedBug.SITE_MOVE_COPIES_UNCOMMITTED
                                : InjectedBug.SITE_MOVE_DELETES_UNCONFIRMED);
    }

    /** A slot that exceeds a limit moves alone. */
    private SlotSet measure(SlotSet wanted) {
        SlotSet slots = new SlotSet();
        long keys = 0;
        long bytes = 0;
        for (int slot = wanted.next(0); slot >= 0 && slots.count() < MAX_MOVE_SLOTS; slot = wanted.next(slot + 1)) {
            keys += owner.countKeys(slot);
            if (keys <= MAX_MOVE_KEYS) {
                bytes += SlotWeight.sizeOf(engine.dataset().databases(), slot);
            }
            if ((keys > MAX_MOVE_KEYS || bytes > MAX_MOVE_BYTES) && !slots.isEmpty()) {
                break;
            }
            slots.set(slot);
        }
        return slots;
    }

    /** Serials rise by two, so that a source that takes its slots back has a version between two moves. */
    private void reserve(long above, Ballot source, boolean merge, SlotSet slots) {
        SlotRecord record = record();
        requireIdle(record, slots, merge);
        long serial = Math.max(Math.max(above, record.serial()), state().currentEpoch()) + 2;
        write(record.withSerial(serial)
                .with(new SlotMove(Stage.RESERVED, serial, master.ballot(), source, merge, slots)));
    }

    private static void requireIdle(SlotRecord record, SlotSet slots, boolean owned) {
        int foreign = SlotOwner.without(slots, record.owned()).count();
        if (record.move() != null || slots.isEmpty() || foreign != (owned ? 0 : slots.count())) {
            throw new CommandError("ERR This shard is in another move, or its slots have changed");
        }
    }

    private void freeze(SlotMove move) {
        SlotRecord record = record();
        requireIdle(record, move.slots(), !move.merge());
        if (move.serial() <= record.serial() || move.stage() != Stage.FROZEN) {
            throw new CommandError("ERR The move " + move.id() + " is outdated");
        }
        write(record.withSerial(move.serial()).lose(move.slots()).with(move));
    }

    private String openExport(String id, boolean inParts) {
        if (id.isEmpty()) {
            return streams.open(SlotExporter.ofDefinitions(engine));
        }
        SlotMove move = move(id, Stage.FROZEN, Stage.HANDED);
        boolean splits = inParts && !move.merge(); // the target of a merge already serves the slots
        return streams.open(new SlotExporter(engine, move.slots(), splits ? disk : null));
    }

    public void close() {
        streams.close();
    }

    private String openImport(String id) {
        if (id.isEmpty()) {
            return streams.open(new SlotImporter(engine, null), () -> {});
        }
        SlotMove move = move(id, Stage.RESERVED, Stage.IMPORTING);
        discardImport(move);
        write(record().with(move.at(Stage.IMPORTING)));
        return streams.open(
                new SlotImporter(engine, move.slots()),
                () -> write(record().with(move(id, Stage.IMPORTING).at(Stage.RECEIVED))));
    }

    private void discardImport(SlotMove move) {
        streams.close();
        owner.deleteKeys(SlotOwner.without(move.slots(), record().owned()));
    }

    private void accept(SlotMove move) {
        closeSlots(move.slots());
        write(record().gain(move.slots(), move.serial()).with(move.at(Stage.ACCEPTED)));
    }

    private void closeSlots(SlotSet slots) {
        slots.forEach(slot -> {
            state().migratingTo(slot, null);
            state().importingFrom(slot, null);
        });
    }

    private void hand(SlotMove move, @Nullable KnownNode heir) {
        closeSlots(move.slots());
        owner.write(record().with(move.at(Stage.HANDED)), heir);
    }

    private void release(SlotMove move, @Nullable KnownNode heir) {
        streams.close();
        closeSlots(move.slots());
        owner.deleteKeys(move.slots());
        owner.write(record().with(null), heir);
    }

    private void finish(SlotMove move) {
        if (move.isOutgoing()) {
            throw CommandError.syntax();
        }
        discardImport(move);
        write(record().with(null));
    }

    private void cancel(SlotMove move) {
        discardImport(move);
        write(record().with(move.at(Stage.CANCELLED)));
    }

    private void thaw(SlotMove move) {
        streams.close();
        write((move.merge() ? record() : record().gain(move.slots(), move.serial() + 1)).with(null));
    }

    private void take(SlotSet slots) {
        closeSlots(slots);
        slots.forEach(slot -> owner.assign(slot, state().myself()));
        owner.publish();
    }

    private void giveUp(Ballot shard, SlotSet slots) {
        Term term = copy.term();
        if (term == null || !term.origin().equals(shard) || state().myself().isReplica()) {
            throw new CommandError("ERR This node is not a master of that shard");
        }
        SlotRecord record = owner.record();
        SlotSet held = record == null ? state().myself().slots() : record.held();
        if (SlotOwner.without(held, slots).isEmpty()) {
            leaveShard();
        } else if (master.isActive()) {
            owner.deleteKeys(slots);
            SlotOwner.without(held, SlotOwner.without(held, slots)).forEach(slot -> owner.assign(slot, null));
            owner.publish();
        } else {
            throw new CommandError(SlotRequest.REPEAT + " This master does not serve yet");
        }
    }
}
