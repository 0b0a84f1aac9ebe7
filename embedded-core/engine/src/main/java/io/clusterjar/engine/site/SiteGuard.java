package io.clusterjar.engine.site;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.ClusterGuard;
import io.clusterjar.engine.cluster.gossip.ClaimRules;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.aof.checked.CheckedFormat;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.replication.ReplicationGuard;
import io.clusterjar.engine.scripting.ScriptingService;
import io.clusterjar.engine.site.confirmation.Confirmations;
import io.clusterjar.engine.site.election.Admission;
import io.clusterjar.engine.site.election.ElectionHost;
import io.clusterjar.engine.site.election.MasterFeed;
import io.clusterjar.engine.site.election.ReplicaHandshake;
import io.clusterjar.engine.site.election.ServingCheck;
import io.clusterjar.engine.site.election.StoredCopy;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.site.request.RequestRight;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.Ack;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Copy;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Election;
import io.clusterjar.engine.site.rules.MasterRules;
import io.clusterjar.engine.site.rules.PreVote;
import io.clusterjar.engine.site.rules.ReplicaRules;
import io.clusterjar.engine.site.rules.RestartHold;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotOwner;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.site.slots.SlotRequests;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.engine.site.space.NodeSpace;
import io.clusterjar.engine.site.space.ReplicaSpace;
import io.clusterjar.engine.site.space.SpaceCheck;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Connects the rules of a site to one node's replication, cluster state and commands. Confined to its thread. */
public final class SiteGuard implements ReplicationGuard, ClusterGuard {
    private final Engine engine;
    private final Admission admission;
    private final ClusterAgent cluster;
    private final Replication replication;
    private final StoredCopy stored;
    private final Copy copy;
    private final MasterFeed feed;
    private final MasterRules master;
    private final ReplicaRules replica;
    private final ReplicaHandshake handshake;
    private final ElectionHost host;
    private final Election election;
    private final RestartHold hold;
    private final Confirmations confirmations;
    private final ServingCheck serving;
    private final BooleanSupplier blocked;
    private final SlotOwner slots;
    private final SlotRequests slotRequests;
    private final GossipRequests gossip;
    private final EventKeys events;
    private final DamageMarker damage;
    private final SpaceCheck spaceCheck;
    private final ReplicaSpace space;
    private boolean started;
    /** True if a driver has found no better copy than this one, which has no position. */
    private boolean released;

    private boolean wasReplica;

    public SiteGuard(
            Engine engine,
            Net net,
            ClusterAgent cluster,
            Replication replication,
            AppendOnlyFile aof,
            CheckedFormat format,
            NodeSpace nodeSpace,
            SpaceCheck spaceCheck,
            Disk disk,
            ScriptingService scripts,
            Admission admission,
            BooleanSupplier blocked) {
        this.blocked = blocked;
        this.spaceCheck = spaceCheck;
        space = new ReplicaSpace(nodeSpace, true);
        this.engine = engine;
        this.admission = admission;
        this.cluster = cluster;
        this.replication = replication;
        stored = new StoredCopy(disk, aof, format, replication, this::isLeading);
        copy = stored.copy();
        feed = new MasterFeed(engine, replication, copy, this::onTermEnded);
        master = feed.rules();
        replica = new ReplicaRules(copy, engine.env().config()::isInjected);
        confirmations = new Confirmations(engine, replication, aof, master, this::hasShard);
        serving = new ServingCheck(engine.conditions(), engine.execution().pauses());
        slots = new SlotOwner(engine, cluster, copy, master);
        host = new ElectionHost(engine, net, cluster, replication, aof, space::isNearlyFull, slots, copy, master);
        election = host.election();
        hold = election.hold();
        hold.begin();
        handshake = new ReplicaHandshake(engine, replication, aof, replica, host);
        gossip = new GossipRequests(engine, cluster, master, stored);
        events = new EventKeys(
                engine,
                this::generation,
                bytes -> nodeSpace.tryAdd(bytes, DiskBudget.Level.NO_EVENTS) && !spaceCheck.areReplicasFull());
        damage = new DamageMarker(disk);
        slotRequests =
                new SlotRequests(engine, cluster, replication, aof, disk, scripts, copy, master, slots, new SlotRole());
        replication.commands().expectMasterId(() -> {
            KnownNode known = myself().master();
            return known == null ? null : known.id();
        });
    }

    private KnownNode myself() {
        return cluster.state().myself();
    }

    /** Returns a value that changes with each term and each stage of a slot move. */
    private Object generation() {
        return Arrays.asList(master.ballot(), slots.record());
    }

    private void onTermEnded() {
        serving.close(false);
        confirmations.onTermEnded();
    }

    private boolean isLeading() {
        return master.isActive();
    }

    private String id() {
        return Term.memberOf(cluster.id());
    }

    /** Releases the file of a slot move, for a node that stops. */
    public void close() {
        slotRequests.close();
    }

    // ---- cluster events

    @Override
    public void onStart() {
        if (!stored.load()) {
            engine.env().log().warning("The file with the latest term that this node has followed is damaged");
        }
        started = true;
        stored.renameMembers(cluster.state());
        startOver();
    }

    /** Drops what this copy knows about the others, and holds it until it has compared its position with theirs. */
    private void startOver() {
        master.reset();
        replica.reset();
        serving.open();
        wasReplica = myself().isReplica();
        election.reset();
        if (hasShard() && !engine.env().config().isInjected(InjectedBug.SITE_TRUSTS_A_RESTART)) {
            hold.begin();
        }
        update(false);
    }

    /** Returns false for a master that is free to take any role. */
    private boolean hasShard() {
        return copy.term() != null
                || !myself().slots().isEmpty()
                || !cluster.state().openSlots().isEmpty();
    }

    /** Begins a term if one is due, and lets a master serve exactly while it has one. */
    private void update(boolean promoted) {
        if (replication.isReplica() || myself().isReplica() || !hasShard()) {
            serving.open();
            return;
        }
        if (promoted
                || (copy.term() == null && !hold.isHeld() && master.ballot().equals(Ballot.NONE))) {
            master.propose(id(), myself().configEpoch());
        }
        CopyPosition position = copy.position();
        if (hold.allowsVote(position)) {
            master.tryToBegin();
        }
        if (master.isActive()) {
            host.onVote(position);
            hold.end();
            slots.onServing();
            serving.open();
        } else {
            serving.close(promoted);
        }
    }

    @Override
    public void onCron() {
        feed.onTick();
        serving.onTick();
        slots.onTick();
        slotRequests.onTick();
        if (!engine.execution().isSuspended()) { // the AOF lacks the writes of a running script
            stored.renameMembers(cluster.state());
            if (!replication.isLoading() && (myself().isReplica() || hasShard())) {
                election.onTick();
            }
            update(false);
            advance();
            slots.setMajority(election.hasMajority());
            if (master.isActive() && !master.isFollowed()) {
                confirmations.onMajorityLost();
            }
        }
    }

    private void advance() {
        if (!engine.execution().isSuspended() && !replication.isStreamPaused()) {
            master.advance();
        }
    }

    @Override
    public void onShardLeft() {
        master.reset();
        replica.reset();
        copy.clear();
        master.setLost(List.of());
        election.reset();
        released = false;
    }

    @Override
    public boolean mayStandForElection() {
        return replica.hasData() || released;
    }

    @Override
    public boolean isDraining() {
        return confirmations.isDraining();
    }

    @Override
    public boolean electsMaster() {
        return copy.term() != null;
    }

    @Override
    public boolean isServing() {
        return serving.isOpen();
    }

    @Override
    public ClaimRules claimRules() {
        return slots;
    }

    @Override
    public @Nullable Rejection checkSlot(Request request, int slot, boolean local) {
        return slots.check(request, slot, local);
    }

    private final class SlotRole implements SlotRequests.Role {
        @Override
        public void leaveShard() {
            onShardLeft();
            update(false);
        }

        @Override
        public void beginShard() {
            master.propose(id(), myself().configEpoch());
            master.tryToBegin();
            update(false);
        }
    }

    // ---- replication events

    @Override
    public long countStrandedEvents() {
        return events.countStranded();
    }

    @Override
    public void onRoleChanged() {
        if (!started || wasReplica == replication.isReplica()) {
            return;
        }
        wasReplica = replication.isReplica();
        released = false;
        master.reset();
        if (wasReplica) {
            confirmations.onTermEnded();
            serving.open();
        } else {
            serving.close(true); // the cluster state has yet to show the promotion
        }
    }

    @Override
    public void onPromoted() {
        update(true);
    }

    @Override
    public Handshake newHandshake() {
        return handshake.newAttempt();
    }

    /** A later replica may have confirmed writes that a running snapshot lacks. */
    @Override
    public boolean sharesSnapshots() {
        return false;
    }

    @Override
    public Space space() {
        return space;
    }

    @Override
    public void onReplicaSpace(Connection replica, boolean isNearlyFull) {
        spaceCheck.onReplicaReport(replica, isNearlyFull);
    }

    @Override
    public Replica replica() {
        return handshake;
    }

    @Override
    public boolean mayFeed(Connection connection) {
        return serving.isOpen() && !feed.isOutdated(connection);
    }

    @Override
    public void onAck(Connection connection, String term, long offset, long fsyncedOffset) {
        try {
            master.onAck(
                    connection.id(), new Ack(term.isEmpty() ? Ballot.NONE : Ballot.parse(term), offset, fsyncedOffset));
        } catch (IllegalArgumentException _) {
            throw CommandError.syntax();
        }
        advance();
        confirmations.check();
        slotRequests.check();
    }

    @Override
    public void onFsynced() {
        confirmations.check();
        slotRequests.check();
        handshake.onFsynced();
    }

    // ---- requests

    @Override
    public @Nullable CallOutcome run(EngineCall call) {
        CallOutcome outcome = Confirmations.outcome(call);
        if (outcome != null) {
            return outcome;
        }
        boolean movesSlots = call.args().count() >= 3 && call.args().is(1, SlotRequest.OPTION);
        if (!movesSlots && (call.args().count() != 3 || !call.args().is(1, SiteRequest.OPTION))) {
            return null;
        } else if (!started || replication.isLoading()) {
            throw admission.loadingError();
        } else if (engine.execution().isSuspended()
                || call.connection().session().inTransaction()) {
            throw new CommandError("BUSY This request cannot run during a script or a transaction");
        }
        String[] words = call.args().text(2).split(" ", -1);
        try {
            List<String> arguments = List.of(words).subList(1, words.length);
            return movesSlots
                    ? slotRequests.run(call, SlotRequest.valueOf(words[0]), arguments)
                    : run(call, SiteRequest.valueOf(words[0]), arguments);
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            throw CommandError.syntax();
        }
    }

    private CallOutcome run(EngineCall call, SiteRequest request, List<String> arguments) {
        RequestRight.of(request).require(engine, call);
        switch (request) {
            case STATUS -> {
                update(false);
                if (arguments.contains(PreVote.ARGUMENT)) {
                    if (election.hasForeignMaster()) {
                        throw new CommandError("BUSY This node follows a server that keeps no position");
                    }
                    return call.reply()
                            .status(master.status(state(), false, 0)
                                    + election.preVote().format());
                }
                String field = arguments.contains(SlotStatus.ARGUMENT)
                        ? slots.status() + ModuleStatus.format(engine.env().config()) + damage.format()
                        : "";
                CopyStatus status = master.status(
                        state(), blocked.getAsBoolean(), engine.env().nowMs());
                return call.reply()
                        .status(status
                                + field
                                + StatusFlag.CONFIRMS_REPLIES.format(
                                        engine.env().config().edge().confirmsReplies())
                                + StatusFlag.RESTORING.format(
                                        engine.execution().pauses().isActive(Pauses.Purpose.RESTORE))
                                + StatusFlag.UNCOMPARED.format(host.isUncompared()));
            }
            case FOLLOW -> {
                feed.admit(call.connection(), arguments);
                update(false);
                return feed.awaitTerm(call);
            }
            case CONFIRM -> {
                return confirmations.confirm(call, Long.parseLong(arguments.get(0)));
            }
            case EVENTS -> {
                return call.reply().status(events.backlog().toString());
            }
            case DELIVERED -> {
                return call.reply().bulks(events.deliveredCopies().take());
            }
            case OUTCOME -> throw CommandError.syntax(); // it has no arguments
            case RELEASE -> {
                hold.end();
                released = copy.term() == null;
                replication.connectToMaster();
            }
            case LOST -> master.setLost(Term.parseIds(arguments.get(0)));
            case ABSENT -> host.setAbsent(Term.parseIds(arguments.get(0)));
            case MEMBERS -> {
                if (!master.changeMembers(Ballot.parse(arguments.get(0)), Term.parseIds(arguments.get(1)))) {
                    throw new CommandError("ERR Cannot store the members in the AOF");
                }
            }
            case RAISE -> gossip.raiseEpoch(Long.parseLong(arguments.get(0)));
            case REJOIN -> gossip.rejoin(arguments.get(0));
            case RECONNECT -> replication.reconnect();
            case DISMISS -> damage.remove(arguments.get(0), cluster.id());
            case RENAME -> gossip.rename(call, arguments, this::startOver);
        }
        update(false);
        advance();
        confirmations.check();
        return call.reply().ok();
    }

    private CopyStatus.State state() {
        if (hold.isHeld() && master.ballot().equals(Ballot.NONE) && !election.mayConnect()) {
            return CopyStatus.State.HELD;
        } else if (!myself().isReplica()) {
            return master.isActive() || !hasShard() ? CopyStatus.State.ACTIVE : CopyStatus.State.WAITING;
        } else if (replication.isResyncing()) {
            return CopyStatus.State.SYNCING;
        }
        return replica.isIncomplete() ? CopyStatus.State.INCOMPLETE : CopyStatus.State.REPLICA;
    }
}
