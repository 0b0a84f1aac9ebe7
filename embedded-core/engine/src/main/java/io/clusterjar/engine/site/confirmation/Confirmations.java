package io.clusterjar.engine.site.confirmation;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.HeldReplies;
import io.clusterjar.engine.core.PropagationSink;
import io.clusterjar.engine.core.WaitingWrites;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.request.Waiters;
import io.clusterjar.engine.site.rules.Quorum;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link SiteRequest#CONFIRM} and confirmed replies, on a single machine and in a site. Both wait for one of
 * the {@link Rounds}. Usually one round runs at a time, so the commands that arrive meanwhile share the next round and
 * its fsyncs. Confined to the node's thread.
 */
public final class Confirmations implements Replication.AckRequester {
    private static final long MAX_TIMEOUT_MS = 86_400_000;
    private static final long UNKNOWN = -1;
    private static final String REPLACED = "ERR the master was replaced";

    private final Engine engine;
    private final Replication replication;
    private final AppendOnlyFile aof;
    private final Quorum quorum;
    private final Rounds rounds;
    private final GroupCommit group;
    private final Waiters waiters;
    /** Null unless this node confirms its replies. */
    private final @Nullable HeldReplies replies;

    private final WaitingWrites writes;
    /** Null unless this node confirms its replies alone. */
    private final @Nullable KeyOffsets keys;
    /** The number of commands that each connection had completed when the last term ended. */
    private final Map<Long, Long> commandsAtTermEnd = new HashMap<>();

    /** The end of the last write. It is tracked only for confirmed replies, so that reads need no fsync. */
    private long writeOffset = UNKNOWN;

    private boolean requested;
    private boolean ticking;
    private long completedAtTick;
    private long lastBeforePause;
    private Timers.@Nullable Timer wakeUp;

    /** Creates the confirmations of a node. {@code hasShard} is false for an empty master, which has no term. */
    public Confirmations(
            Engine engine, Replication replication, AppendOnlyFile aof, Quorum quorum, BooleanSupplier hasShard) {
        this.engine = engine;
        this.replication = replication;
        this.aof = aof;
        this.quorum = quorum;
        rounds = new Rounds(quorum, engine.env()::monotonicMs);
        group = new GroupCommit(engine.env().clock()::monotonicNs, engine.env().timers());
        waiters = new Waiters(engine.blockedClients());
        Progress progress = new Progress(hasShard);
        replies = engine.env().config().edge().confirmsReplies() ? new HeldReplies(engine, progress) : null;
        writes = new WaitingWrites(engine, progress);
        keys = engine.env().config().edge().confirmsAlone() ? new KeyOffsets() : null;
        if (replies != null) {
            engine.callListeners().add(replies);
            engine.conditions().setCheck(CommandCheck.Stage.CONFIRMATION, writes);
            engine.dataset().propagation().add(new WriteTracker());
        }
        replication.setAckRequester(this);
    }

    /** Implements {@link SiteRequest#OUTCOME}, in any state of the node. Returns null for another request. */
    public static @Nullable CallOutcome outcome(EngineCall call) {
        Args args = call.args();
        if (args.count() != 3 || !args.is(2, "outcome") || !args.is(1, SiteRequest.OPTION)) {
            return null;
        }
        requireExecuted(call.connection());
        return call.reply().ok();
    }

    private static void requireExecuted(Connection client) {
        if (client.wasLastRequestRejected()) {
            throw new CommandError(SiteRequest.NOT_EXECUTED + " the previous request was rejected");
        }
    }

    public CallOutcome confirm(EngineCall call, long timeoutMs) {
        if (timeoutMs < 1 || timeoutMs > MAX_TIMEOUT_MS) {
            throw new CommandError("ERR timeout is out of range");
        }
        Connection client = call.connection();
        requireExecuted(client);
        if (replication.isReplica() || commandsAtTermEnd.getOrDefault(client.id(), -1L) == client.completedCommands()) {
            throw new CommandError(REPLACED);
        }
        long offset = lastWriteOffset(); // also what the command has read
        long round = rounds.next();
        requested = true;
        return waiters.await(call, timeoutMs, () -> rounds.completed() >= round ? "OK" : null, () -> obstacle(offset));
    }

    private long lastWriteOffset() {
        if (replies == null || writeOffset == UNKNOWN) {
            writeOffset = replication.offset();
            if (keys != null) {
                keys.onAnyKeyWritten(writeOffset);
            }
        }
        return writeOffset;
    }

    private String obstacle(long offset) {
        int count = quorum.countStored(offset);
        if (count < quorum.quorum()) {
            return quorum.quorum() == 1
                    ? "ERR the disk has not fsynced it"
                    : "ERR " + count + " of the " + quorum.quorum() + " required copies fsynced it";
        }
        return quorum.isConfirmed(offset)
                ? "ERR no majority of the copies has acknowledged its master since then"
                : "ERR the copies of its shard are being changed";
    }

    private boolean needsRound() {
        return requested || (replies != null && replies.needsRound());
    }

    @Override
    public void requestAcks(boolean beforePause) {
        if (needsRound()) {
            scheduleTick();
            if (beforePause || (!rounds.isRunning() && !awaitsClients())) {
                startRound();
            }
        }
        lastBeforePause = beforePause ? rounds.next() - 1 : lastBeforePause;
    }

    /** A write that waits for the round cannot join it. */
    private boolean awaitsClients() {
        return replies != null
                && group.delays(writes.isEmpty() ? replies.count() : Integer.MAX_VALUE, rounds.unconfirmedBytes());
    }

    /** Returns true while replies from before the last pause wait for their round. */
    public boolean isDraining() {
        return rounds.isRunning() && rounds.completed() < lastBeforePause;
    }

    /** The replies of these writes are held until the next round, so the writes can share its packet. */
    @Override
    public boolean isCollecting() {
        return replies != null && replies.needsRound() && (rounds.isRunning() || group.isDelaying());
    }

    private void startRound() {
        if (!quorum.isActive()) {
            return;
        }
        Timers.cancel(wakeUp);
        wakeUp = null;
        requested = false;
        long written = lastWriteOffset();
        long end = replication.offset();
        long round = rounds.start(written, end);
        if (replies != null) {
            replies.onRoundStarted(round);
        }
        if (!quorum.isConfirmed(written)) {
            aof.requestFsync(written);
            quorum.requestFsync(end);
        }
        if (quorum.isAcknowledged(end + 1)) { // this node is the only copy
            check();
        } else {
            replication.scheduleFreshAck();
        }
    }

    /** Replies to the clients whose round is now complete. Call it after each acknowledgement and each fsync. */
    public void check() {
        long waitedMs = rounds.waitedMs();
        long unconfirmedBytes = rounds.unconfirmedBytes();
        if (!rounds.advance()) {
            return;
        }
        waiters.check();
        if (replies != null) {
            group.onRoundCompleted(rounds.unconfirmedBytes() < unconfirmedBytes ? replies.count() : 0);
            replies.onRoundCompleted(rounds.completed());
            writes.retryAll(waitedMs);
        }
        if (needsRound() && wakeUp == null) { // this iteration may have sent its stream already
            wakeUp = engine.env().timers().after(0, () -> wakeUp = null);
        }
    }

    private void scheduleTick() {
        if (!ticking) {
            engine.env().timers().after(HeldReplies.TICK_MS, this::onTick);
            ticking = true;
            completedAtTick = rounds.completed();
        }
    }

    private void onTick() {
        ticking = false;
        if (replies != null) {
            replies.onTick();
        }
        boolean hadWrites = !writes.isEmpty(); // their rejection needs the age of the rounds
        writes.onTick();
        if (waiters.isEmpty() && !hadWrites && (replies == null || replies.isEmpty())) {
            requested = false;
            rounds.cancel();
            return;
        }
        if (needsRound() || rounds.completed() == completedAtTick) {
            startRound(); // a replica that has connected meanwhile may have missed the request
        }
        scheduleTick();
    }

    /**
     * Keeps a later term from confirming a write that has been erased meanwhile, and from trusting a watch. Call it
     * when an active term ends, and when the node becomes a replica, before its blocked clients are unblocked.
     */
    public void onTermEnded() {
        long waitedMs = rounds.waitedMs();
        rounds.reset();
        requested = false;
        writeOffset = UNKNOWN;
        waiters.failAll(REPLACED);
        if (replies != null) {
            replies.failAll();
            writes.retryAll(waitedMs);
        }
        engine.dataset().watchedKeys().invalidateAll();
        commandsAtTermEnd.clear();
        for (Connection connection : engine.connections().all()) {
            commandsAtTermEnd.put(connection.id(), connection.completedCommands());
        }
    }

    /** Makes writes wait until a round is complete. */
    public void onMajorityLost() {
        rounds.stall();
    }

    private final class Progress implements HeldReplies.Progress {
        private final BooleanSupplier hasShard;

        Progress(BooleanSupplier hasShard) {
            this.hasShard = hasShard;
        }

        @Override
        public boolean isMaster() {
            return !replication.isReplica() && hasShard.getAsBoolean();
        }

        @Override
        public boolean readsConfirmedData(Command command, Args args) {
            if (keys == null || !command.has(CommandFlag.READONLY)) {
                return false;
            }
            long written = lastWriteOffset();
            return quorum.isConfirmed(written) || quorum.isConfirmed(keys.offsetFor(command, args, written));
        }

        @Override
        public long unconfirmedBytes() {
            return rounds.unconfirmedBytes();
        }

        @Override
        public boolean isStalled() {
            return rounds.isStalled();
        }

        @Override
        public long waitedMs() {
            return rounds.waitedMs();
        }

        @Override
        public void requestRound() {
            requested = true;
        }
    }

    /** Runs after the replication has appended each write. */
    private final class WriteTracker implements PropagationSink {
        @Override
        public boolean isIdle() {
            return replication.isReplica();
        }

        @Override
        public void feed(int database, Args args) {
            rounds.onWrite(args.encodedBytes());
            if (keys != null) {
                Command command = engine.commands().findPropagated(args);
                if (command == null || writeOffset == UNKNOWN) {
                    keys.onAnyKeyWritten(replication.offset());
                } else {
                    keys.onWrite(command, args, replication.offset());
                }
            }
            writeOffset = replication.offset();
        }

        @Override
        public void endIteration() {}
    }
}
