package io.clusterjar.cluster;

import io.clusterjar.config.Flaw;
import io.clusterjar.election.Ballot;
import io.clusterjar.election.Candidate;
import io.clusterjar.election.ElectionActions;
import io.clusterjar.election.ElectionFacts;
import io.clusterjar.election.ManualFailover;
import io.clusterjar.election.VoteRequest;
import io.clusterjar.election.Voter;
import io.clusterjar.gossip.BusPacket;
import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.GossipActions;
import io.clusterjar.gossip.Ids;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.Link;
import io.clusterjar.gossip.LocalFacts;
import io.clusterjar.gossip.Membership;
import io.clusterjar.gossip.NodesFile;
import io.clusterjar.gossip.Todo;
import io.clusterjar.slot.Slots;
import io.clusterjar.time.RandomSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gossip and elections combined into one state machine without I/O. Events carry the current time, and all effects go
 * through {@link ClusterPorts}. {@link #endOfTurn} must run after every event.
 */
public final class ClusterBrain {
    private final ClusterState state;
    private final ClusterSettings settings;
    private final ClusterPorts ports;
    private final Membership membership;
    private final Candidate candidate;
    private final Voter voter;
    private final ManualFailover manual;
    private final RandomSource random;
    private boolean oneTurn;

    private ClusterBrain(
            ClusterState state, ClusterSettings settings, ClusterPorts ports, ClusterTrace trace, RandomSource random) {
        this.state = state;
        this.settings = settings;
        this.ports = ports;
        this.random = random;
        ElectionFacts facts = new ElectionView(state, settings, ports);
        ElectionActions acts = new Votes();
        manual = new ManualFailover(facts, acts, trace);
        candidate = new Candidate(facts, acts, manual, trace, random.fork("election"));
        voter = new Voter(facts, acts, trace);
        membership = new Membership(state, settings, new Facts(), new Actions(), trace, random.fork("gossip"));
    }

    /** Creates the state machine of a new node and saves its {@code nodes.conf}. */
    public static ClusterBrain fresh(
            ClusterSettings settings, ClusterPorts ports, ClusterTrace trace, RandomSource random, long nowMs) {
        ClusterState state = new ClusterState(
                Ids.random(random), Ids.random(random), nowMs, (slot, owner) -> ports.dropShardChannels(slot));
        ClusterBrain brain = new ClusterBrain(state, settings, ports, trace, random);
        brain.save(true);
        return brain;
    }

    /**
     * Creates the state machine from {@code nodes.conf}.
     *
     * @throws io.clusterjar.gossip.NodesFileException if the file is corrupt
     */
    public static ClusterBrain restored(
            byte[] nodesFile,
            String file,
            ClusterSettings settings,
            ClusterPorts ports,
            ClusterTrace trace,
            RandomSource random,
            long nowMs) {
        ClusterState state = NodesFile.read(nodesFile, file, nowMs, (slot, owner) -> ports.dropShardChannels(slot));
        return new ClusterBrain(state, settings, ports, trace, random);
    }

    /** Returns a new state machine that keeps only this node's ID. */
    ClusterBrain anew(ClusterTrace trace, long nowMs) {
        ClusterBrain next = fresh(settings, ports, trace, random, nowMs);
        next.state.newIdentity(state.myself().id(), next.state.myself().shardId());
        next.save(true);
        return next;
    }

    public ClusterState state() {
        return state;
    }

    public Membership membership() {
        return membership;
    }

    public ManualFailover manualFailover() {
        return manual;
    }

    // ---- events

    public void onCron(long nowMs) {
        membership.onCron(nowMs);
        manual.onCron(nowMs);
        advanceElection(nowMs);
        endOfTurn(nowMs);
    }

    public void onConnected(Link link, long nowMs) {
        membership.onConnected(link, nowMs);
        endOfTurn(nowMs);
    }

    public void onClosed(Link link, long nowMs) {
        membership.onClosed(link, nowMs);
        endOfTurn(nowMs);
    }

    /** Handles a complete packet. Returns true if the link is still open. */
    public boolean onPacket(Link link, byte[] bytes, int offset, int length, long nowMs) {
        boolean alive = membership.onPacket(link, bytes, offset, length, nowMs);
        endOfTurn(nowMs);
        return alive && !link.closed();
    }

    /** Starts or ends a batch, during which {@link #endOfTurn} does nothing. */
    public void together(boolean isOneTurn) {
        oneTurn = isOneTurn;
    }

    /** Runs the work that events and commands have deferred, like {@code clusterBeforeSleep}. */
    public void endOfTurn(long nowMs) {
        if (oneTurn) {
            return;
        }
        try {
            carryOutAll(nowMs);
        } catch (OutOfMemoryError e) { // the tasks are idempotent
            ports.awaitMemory();
            carryOutAll(nowMs);
        }
    }

    private void carryOutAll(long nowMs) {
        int todo = state.takeTodo();
        if (todo == 0) {
            return;
        }
        try {
            carryOut(todo, nowMs);
        } catch (OutOfMemoryError e) {
            state.todo(todo); // keep the tasks for the retry
            throw e;
        }
    }

    private void carryOut(int taken, long nowMs) {
        int todo = taken;
        if ((todo & (Todo.FAILOVER | Todo.MANUAL_FAILOVER)) != 0) {
            advanceElection(nowMs);
            todo |= state.takeTodo();
            if ((todo & Todo.FAILOVER) != 0) {
                advanceElection(nowMs);
                todo |= state.takeTodo();
            }
        }
        if ((todo & Todo.STATE) != 0) {
            membership.updateHealth(nowMs);
        }
        if ((todo & Todo.SAVE) != 0) {
            save((todo & Todo.FSYNC) != 0);
        }
        if ((todo & Todo.BROADCAST) != 0) {
            membership.announce(nowMs);
        }
    }

    /** Lets a manual failover react to a new replication offset. */
    public void onOffset(long nowMs) {
        if (manual.active() && !manual.ready()) {
            advanceElection(nowMs);
            endOfTurn(nowMs);
        }
    }

    /**
     * Does nothing while loading or in a script, as in Redis: a replica elected then would have missing or stale data.
     */
    private void advanceElection(long nowMs) {
        if (state.myself().isReplica() && !ports.busy()) {
            manual.check();
            candidate.advance(nowMs);
        }
    }

    /** Writes {@code nodes.conf}. */
    public void save(boolean fsync) {
        long vote = settings.has(Flaw.FORGETS_ITS_VOTE) ? 0 : state.lastVoteEpoch();
        ports.saveNodes(NodesFile.write(state, vote), fsync);
    }

    // ---- operator commands; the caller checks their preconditions

    /** Starts a manual failover on this replica. */
    public void failOver(boolean force, long nowMs) {
        manual.onCommand(force, nowMs);
    }

    /** Promotes this replica without an election. */
    public void takeOver(long nowMs) {
        manual.onTakeOver();
        state.bumpEpochWithoutConsensus();
        promote(state.myself().configEpoch(), nowMs);
    }

    /** Implements {@code CLUSTER RESET}. */
    public void reset(boolean hard, long nowMs) {
        KnownNode myself = state.myself();
        if (myself.isReplica()) {
            state.makeMaster(myself);
            ports.stopReplicating();
            ports.deleteAllData();
        }
        forgetAll();
        if (hard) {
            state.currentEpoch(0);
            state.configEpoch(state.myself(), 0);
            state.lastVoteEpoch(0);
            state.newIdentity(Ids.random(random), Ids.random(random));
        }
        state.todo(Todo.SAVE | Todo.STATE | Todo.FSYNC);
    }

    private void forgetAll() {
        state.closeAllSlots();
        manual.reset();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            state.unbind(slot);
        }
        for (KnownNode node : List.copyOf(state.nodes())) {
            if (node != state.myself()) {
                state.remove(node);
            }
        }
        state.forgotten().clear();
    }

    private void promote(long epoch, long nowMs) {
        ports.stopReplicating();
        membership.promote(epoch, nowMs);
        manual.reset();
    }

    private void replicate(KnownNode master) {
        ports.replicate(master.ip(), master.port(settings.tlsReplication()));
    }

    private final class Facts implements LocalFacts {
        @Override
        public long replicationOffset() {
            return ports.replicationOffset();
        }

        @Override
        public int keysInSlot(int slot) {
            return ports.keysInSlot(slot);
        }

        @Override
        public boolean replicating() {
            return ports.replicating();
        }

        @Override
        public boolean manualFailover() {
            return manual.active();
        }

        @Override
        public @Nullable String manualFailoverReplica() {
            return manual.replica();
        }
    }

    private final class Actions implements GossipActions {
        @Override
        public Link connect(KnownNode node, String ip, int busPort, long nowMs) {
            return ports.connect(node, ip, busPort, nowMs);
        }

        @Override
        public void saveConfig(boolean fsync) {
            save(fsync);
        }

        @Override
        public void replicate(KnownNode master) {
            ClusterBrain.this.replicate(master);
        }

        @Override
        public void deleteKeysInSlot(int slot) {
            ports.deleteKeysInSlot(slot);
        }

        @Override
        public void deliver(byte[] channel, byte[] message, boolean shard) {
            ports.deliver(channel, message, shard);
        }

        @Override
        public void onVoteRequest(KnownNode from, BusPacket request, long nowMs) {
            KnownNode master = from.master();
            VoteRequest asked = new VoteRequest(
                    from.id(),
                    from.isReplica() && master != null,
                    master != null && master.isFailed(),
                    master == null ? 0 : master.votedMs(),
                    request.currentEpoch,
                    request.configEpoch,
                    request.slots::get,
                    (request.messageFlags & BusPacket.FORCE_ACK) != 0);
            if (voter.onRequest(asked, nowMs) == Ballot.GRANTED && master != null) {
                master.votedMs(nowMs);
                membership.vote(from);
            }
        }

        @Override
        public void onVote(KnownNode from, long voterEpoch) {
            if (state.myself().isReplica()) {
                candidate.onVote(from.id(), voterEpoch);
            }
        }

        @Override
        public void onManualFailoverStart(KnownNode replica, long nowMs) {
            ports.whenKeysRest(thenMs -> {
                if (replica.master() == state.myself()) {
                    manual.onRequest(replica.id(), thenMs);
                }
            });
        }

        @Override
        public void onPausedMasterOffset(long offset) {
            manual.onMasterOffset(offset);
        }

        @Override
        public void endManualFailover() {
            manual.reset();
        }
    }

    private final class Votes implements ElectionActions {
        @Override
        public long nextEpoch() {
            return state.nextEpoch();
        }

        @Override
        public void lastVoteEpoch(long epoch) {
            state.lastVoteEpoch(epoch);
        }

        @Override
        public void saveConfig() {
            save(true);
        }

        @Override
        public void requestVotes(boolean force) {
            membership.requestVotes(force);
        }

        @Override
        public void announceToSiblings(long nowMs) {
            membership.announceToSiblings(nowMs);
        }

        @Override
        public void promote(long epoch, long nowMs) {
            KnownNode master = state.myself().master();
            boolean keep = settings.has(Flaw.KEEPS_THE_OLD_EPOCH);
            ClusterBrain.this.promote(keep && master != null ? master.configEpoch() : epoch, nowMs);
        }

        @Override
        public void requestPause() {
            KnownNode master = state.myself().master();
            if (master != null) {
                membership.requestPause(master);
            }
        }

        @Override
        public void pauseWriters(long untilMs) {
            ports.pauseWriters(untilMs);
        }

        @Override
        public void resumeWriters() {
            ports.resumeWriters();
        }

        @Override
        public void lookAgain() {
            state.todo(Todo.FAILOVER);
        }
    }
}
