package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.election.Candidate;
import io.clusterjar.engine.cluster.election.ElectionActions;
import io.clusterjar.engine.cluster.election.ElectionContext;
import io.clusterjar.engine.cluster.election.ManualFailover;
import io.clusterjar.engine.cluster.election.VoteDecision;
import io.clusterjar.engine.cluster.election.VoteRequest;
import io.clusterjar.engine.cluster.election.Voter;
import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.BusPacket;
import io.clusterjar.engine.cluster.gossip.ClaimRules;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.GossipActions;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.LocalNodeView;
import io.clusterjar.engine.cluster.gossip.Membership;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.cluster.gossip.NodesFile;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.recording.Handover;
import io.clusterjar.engine.slot.Slots;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gossip and elections combined into one state machine without I/O. Events carry the current time, and all effects go
 * through {@link ClusterPorts}. {@link #runDeferred} must run after every event.
 */
public final class ClusterStateMachine {
    private final ClusterState state;
    private final ClusterSettings settings;
    private final ClusterPorts ports;
    private final Membership membership;
    private final Candidate candidate;
    private final Voter voter;
    private final ManualFailover manual;
    private final RandomSource random;
    private boolean batching;

    private ClusterStateMachine(
            ClusterState state, ClusterSettings settings, ClusterPorts ports, ClusterTrace trace, RandomSource random) {
        this.state = state;
        this.settings = settings;
        this.ports = ports;
        this.random = random;
        ElectionContext context = new ClusterElectionContext(state, settings, ports);
        ElectionActions actions = new ElectionActionsImpl();
        manual = new ManualFailover(context, actions, trace);
        candidate = new Candidate(context, actions, manual, trace, random.fork("election"));
        voter = new Voter(context, actions, trace);
        membership =
                new Membership(state, settings, new LocalView(), new GossipActionsImpl(), trace, random.fork("gossip"));
    }

    /** Creates the state machine of a new node and saves its {@code nodes.conf}. */
    public static ClusterStateMachine create(
            ClusterSettings settings, ClusterPorts ports, ClusterTrace trace, RandomSource random, long nowMs) {
        ClusterState state = new ClusterState(NodeIds.random(random), NodeIds.random(random), nowMs, ports);
        ClusterStateMachine machine = new ClusterStateMachine(state, settings, ports, trace, random);
        machine.save(true);
        return machine;
    }

    /**
     * Creates the state machine from {@code nodes.conf}.
     *
     * @throws io.clusterjar.engine.cluster.gossip.NodesFileException if the file is corrupt
     */
    public static ClusterStateMachine restore(
            byte[] nodesFile,
            String file,
            ClusterSettings settings,
            ClusterPorts ports,
            ClusterTrace trace,
            RandomSource random,
            long nowMs) {
        ClusterState state = NodesFile.read(nodesFile, file, settings.profile(), nowMs, ports);
        return new ClusterStateMachine(state, settings, ports, trace, random);
    }

    /** Returns a new state machine that keeps only this node's ID. */
    ClusterStateMachine recreate(ClusterTrace trace, long nowMs) {
        ClusterStateMachine next = create(settings, ports, trace, random, nowMs);
        next.state.resetIds(state.myself().id(), next.state.myself().shardId());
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

    /** Returns true during a manual failover, and while this replica tries to replace its failed master. */
    boolean isFailingOver() {
        return manual.isActive() || (state.myself().isReplica() && candidate.isActive());
    }

    // ---- events

    /** Moves all timestamps with the wall clock, so that its shift neither causes nor delays a timeout. */
    void onClockShifted(long deltaMs) {
        membership.onClockShifted(deltaMs);
        candidate.onClockShifted(deltaMs);
        manual.onClockShifted(deltaMs);
    }

    public void onCron(long nowMs) {
        ports.shareMigrations(state);
        membership.onCron(nowMs);
        manual.onCron(nowMs);
        advanceElection(nowMs);
        runDeferred(nowMs);
    }

    public void onConnected(BusLink link, long nowMs) {
        membership.onConnected(link, nowMs);
        runDeferred(nowMs);
    }

    public void onClosed(BusLink link, long nowMs) {
        membership.onClosed(link, nowMs);
        runDeferred(nowMs);
    }

    /** Handles a complete packet. Returns true if the link is still open. */
    public boolean onPacket(BusLink link, byte[] bytes, int offset, int length, long nowMs) {
        boolean alive = membership.onPacket(link, bytes, offset, length, nowMs);
        runDeferred(nowMs);
        return alive && !link.closed();
    }

    /** Starts or ends a batch, during which {@link #runDeferred} does nothing. */
    public void setBatching(boolean enabled) {
        batching = enabled;
    }

    /** Runs the work that events and commands have deferred, like {@code clusterBeforeSleep}. */
    public void runDeferred(long nowMs) {
        if (batching) {
            return;
        }
        try {
            drainDeferred(nowMs);
        } catch (OutOfMemoryError _) { // the tasks are idempotent
            ports.awaitMemory();
            drainDeferred(nowMs);
        }
    }

    private void drainDeferred(long nowMs) {
        int todo = state.takeDeferred();
        if (todo == 0) {
            return;
        }
        try {
            runTasks(todo, nowMs);
        } catch (OutOfMemoryError e) {
            state.defer(todo); // keep the tasks for the retry
            throw e;
        }
    }

    private void runTasks(int taken, long nowMs) {
        int todo = taken;
        if ((todo & (ClusterTodo.FAILOVER | ClusterTodo.MANUAL_FAILOVER)) != 0) {
            advanceElection(nowMs);
            todo |= state.takeDeferred();
            if ((todo & ClusterTodo.FAILOVER) != 0) {
                advanceElection(nowMs);
                todo |= state.takeDeferred();
            }
        }
        if ((todo & ClusterTodo.STATE) != 0) {
            membership.updateHealth(nowMs);
        }
        if ((todo & ClusterTodo.SAVE) != 0) {
            save((todo & ClusterTodo.FSYNC) != 0);
        }
        if ((todo & ClusterTodo.BROADCAST) != 0) {
            membership.broadcastPong(nowMs);
        }
    }

    /** Lets a manual failover react to a new replication offset. */
    public void onOffset(long nowMs) {
        if (manual.isActive() && !manual.isReady()) {
            advanceElection(nowMs);
            runDeferred(nowMs);
        }
    }

    /**
     * Does nothing while loading or in a script, as in Redis: a replica elected then would have missing or stale data.
     */
    private void advanceElection(long nowMs) {
        if (state.myself().isReplica() && !ports.isBusy()) {
            manual.checkOffset();
            if (!ports.shardElectsMaster()) {
                candidate.advance(nowMs);
            } else if (manual.isReady()) {
                promote(Handover.Kind.MANUAL_ELECTION, state.nextEpoch(), nowMs);
            }
        }
    }

    /** Writes {@code nodes.conf}. */
    public void save(boolean fsync) {
        long vote = settings.has(InjectedBug.DOES_NOT_PERSIST_VOTE) ? 0 : state.lastVoteEpoch();
        ports.saveNodes(NodesFile.write(state, vote), fsync);
    }

    // ---- operator commands; the caller checks their preconditions

    /** Starts a manual failover on this replica. */
    public void startManualFailover(boolean force, long nowMs) {
        candidate.onManualFailover();
        manual.onCommand(force, nowMs);
    }

    /** Ends the waits that follow an election, for candidates and voters. No election may be in progress. */
    public void forgetElections() {
        candidate.reset();
        for (KnownNode node : state.nodes()) {
            node.votedMs(0);
        }
    }

    /** Implements {@code CLUSTER BUMPEPOCH}. Returns false if this node already has the greatest epoch. */
    boolean bumpEpoch() {
        boolean bumped = state.bumpEpochWithoutConsensus();
        if (bumped && settings.broadcastsNewEpoch()) {
            state.defer(ClusterTodo.BROADCAST);
        }
        return bumped;
    }

    /** Promotes this replica without an election. */
    public void takeOver(long nowMs) {
        manual.onTakeover();
        state.bumpEpochWithoutConsensus();
        promote(Handover.Kind.FORCED, state.myself().configEpoch(), nowMs);
    }

    /** Turns this replica into an empty master of a new shard, for {@code CLUSTER REPLICATE NO ONE}. */
    void leaveShard() {
        state.makeMaster(state.myself());
        ports.stopReplicating();
        ports.deleteAllData();
        state.closeAllSlots();
        manual.reset();
        state.resetIds(state.myself().id(), NodeIds.random(random));
        state.defer(ClusterTodo.SAVE | ClusterTodo.STATE | ClusterTodo.BROADCAST);
    }

    /** Implements {@code CLUSTER RESET}. */
    public void reset(boolean hard, long nowMs) {
        KnownNode myself = state.myself();
        if (myself.isReplica()) {
            state.makeMaster(myself);
            ports.stopReplicating();
            ports.deleteAllData();
            if (settings.has(ClusterFeature.RESET_LEAVES_SHARD)) {
                state.resetIds(myself.id(), NodeIds.random(random));
            }
        }
        forgetAll();
        if (hard) {
            state.currentEpoch(0);
            state.configEpoch(state.myself(), 0);
            state.lastVoteEpoch(0);
            state.resetIds(NodeIds.random(random), NodeIds.random(random));
        }
        state.defer(ClusterTodo.SAVE | ClusterTodo.STATE | ClusterTodo.FSYNC);
    }

    private void forgetAll() {
        state.closeAllSlots();
        manual.reset();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            state.unassignSlot(slot);
        }
        for (KnownNode node : List.copyOf(state.nodes())) {
            if (node != state.myself()) {
                state.remove(node);
            }
        }
        state.blacklist().clear();
    }

    private void promote(Handover.Kind kind, long epoch, long nowMs) {
        KnownNode master = state.myself().master();
        if (master != null) {
            ports.onPromoting(kind, master);
        }
        ports.stopReplicating();
        membership.promote(epoch, nowMs);
        manual.reset();
        if (settings.has(ClusterFeature.PROMOTION_DELETES_FOREIGN_KEYS)) {
            ports.reconcileSlotsWithData(state);
        }
        ports.onPromoted();
    }

    private void replicate(KnownNode master) {
        ports.replicate(master.ip(), master.port(settings.tlsReplication()));
    }

    private final class LocalView implements LocalNodeView {
        @Override
        public long replicationOffset() {
            return ports.replicationOffset();
        }

        @Override
        public int keysInSlot(int slot) {
            return ports.keysInSlot(slot);
        }

        @Override
        public boolean isReplicating() {
            return ports.isReplicating();
        }

        @Override
        public ClaimRules claimRules() {
            return ports.claimRules();
        }

        @Override
        public boolean isManualFailoverActive() {
            return manual.isActive() && !ports.isDraining(); // a master then withholds its final offset
        }

        @Override
        public @Nullable String manualFailoverReplica() {
            return manual.replica();
        }
    }

    private final class GossipActionsImpl implements GossipActions {
        @Override
        public BusLink connect(KnownNode node, String ip, int busPort, long nowMs) {
            return ports.connect(node, ip, busPort, nowMs);
        }

        @Override
        public void saveConfig(boolean fsync) {
            save(fsync);
        }

        @Override
        public void replicate(KnownNode master) {
            ClusterStateMachine.this.replicate(master);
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
        public boolean onVoteRequest(KnownNode from, BusPacket request, long nowMs) {
            if (settings.has(ClusterFeature.NO_VOTE_WHILE_STARTING) && membership.isStarting(nowMs)) {
                return false;
            }
            KnownNode master = from.master();
            VoteRequest voteRequest = new VoteRequest(
                    from.id(),
                    from.isReplica() && master != null,
                    master != null && master.isFailed(),
                    master == null ? 0 : master.votedMs(),
                    request.currentEpoch,
                    request.configEpoch,
                    request.slots,
                    (request.messageFlags & BusPacket.FORCE_ACK) != 0);
            VoteDecision decision = voter.onRequest(voteRequest, nowMs);
            if (decision == VoteDecision.GRANTED && master != null) {
                master.votedMs(nowMs);
                membership.vote(from);
            }
            return decision == VoteDecision.STALE_SLOTS;
        }

        @Override
        public void onVote(KnownNode from, long voterEpoch) {
            if (state.myself().isReplica()) {
                candidate.onVote(from.id(), voterEpoch);
            }
        }

        @Override
        public void onManualFailoverStart(KnownNode replica, long nowMs) {
            ports.whenQuiescent(thenMs -> {
                if (replica.master() == state.myself()) {
                    manual.onPauseRequest(replica.id(), thenMs);
                }
            });
        }

        @Override
        public void onPausedMasterOffset(long offset) {
            manual.onMasterOffset(offset);
        }

        @Override
        public void onMasterChanged(boolean unrelated) {
            if (unrelated) {
                ports.discardReplicationOffset();
            }
            if (settings.has(ClusterFeature.MOVED_REPLICA_UNSUBSCRIBES) && !settings.isSite()) {
                ports.dropLostChannels(state);
            }
            manual.reset();
            candidate.onMasterChanged();
        }

        @Override
        public void onNewConfigEpoch(long epoch) {
            candidate.onNewConfigEpoch(epoch);
        }
    }

    private final class ElectionActionsImpl implements ElectionActions {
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
        public void pongSiblings(long nowMs) {
            membership.pongSiblings(nowMs);
        }

        @Override
        public void promote(long epoch, long nowMs) {
            KnownNode master = state.myself().master();
            boolean keep = settings.has(InjectedBug.KEEPS_THE_OLD_EPOCH);
            Handover.Kind kind = manual.isReady() ? Handover.Kind.MANUAL_ELECTION : Handover.Kind.ELECTION;
            ClusterStateMachine.this.promote(kind, keep && master != null ? master.configEpoch() : epoch, nowMs);
        }

        @Override
        public void requestPause() {
            KnownNode master = state.myself().master();
            if (master != null) {
                membership.requestPause(master);
            }
        }

        @Override
        public void pauseWrites(long untilMs) {
            ports.pauseWrites(untilMs);
        }

        @Override
        public void resumeWrites() {
            ports.resumeWrites();
        }

        @Override
        public void scheduleAdvance() {
            state.defer(ClusterTodo.FAILOVER);
        }
    }
}
