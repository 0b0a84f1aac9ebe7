package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * {@code CLUSTER SETSLOT}. A Valkey master replicates the command and applies it only after its replicas have
 * acknowledged it, so that a failover does not lose the migration. An instance handles one call.
 */
final class SetSlotCommand {
    private static final String INVALID = "ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP";
    private static final String TIMED_OUT = "NOREPLICAS Not enough good replicas to write.";
    private static final long DEFAULT_TIMEOUT_MS = 2000;

    private enum Action {
        MIGRATING,
        IMPORTING,
        STABLE,
        NODE;

        private static final List<Action> ALL = List.of(values());

        private final String keyword = name().toLowerCase(Locale.ROOT);
    }

    private final ClusterAgent agent;
    private final boolean replicated;
    private final boolean fromMaster;
    private final int slot;
    private final Action action;
    private final String peerId;
    private long timeoutMs = DEFAULT_TIMEOUT_MS;

    private SetSlotCommand(ClusterAgent agent, Call call) {
        this.agent = agent;
        replicated = call.profile().has(ClusterFeature.REPLICATED_SETSLOT);
        fromMaster = replicated && EngineCall.of(call).caller().kind() == Caller.Kind.MASTER;
        checkRole();
        Args args = call.args();
        slot = SlotArgument.parse(args, 2);
        int count = args.count();
        for (int i = 4; replicated && i < count; i++) {
            if (args.is(i, "timeout")) {
                if (i + 1 == count) {
                    throw new CommandError("ERR Missing timeout value");
                }
                timeoutMs = Timeouts.ms(call, i + 1);
                count = i;
            }
        }
        action = action(args, count);
        peerId = action == Action.STABLE ? "" : args.text(4);
    }

    private static Action action(Args args, int count) {
        for (Action candidate : Action.ALL) {
            if (args.is(3, candidate.keyword) && count == (candidate == Action.STABLE ? 4 : 5)) {
                return candidate;
            }
        }
        throw new CommandError(INVALID);
    }

    static CallOutcome run(ClusterAgent agent, Call call) {
        return new SetSlotCommand(agent, call).execute(EngineCall.of(call));
    }

    private CallOutcome execute(EngineCall call) {
        if (fromMaster) {
            follow();
            return call.reply().ok();
        }
        AtomicMigrations atomic = agent.atomicMigrations();
        if (atomic != null) {
            atomic.checkSetSlot(slot);
        }
        KnownNode peer = validate();
        int informed = replicated ? agent.host().replicaCommands().countMigrationAware() : 0;
        if (informed > 0) {
            byte[][] argv = new byte[call.args().count()][];
            Arrays.setAll(argv, call.args()::copy);
            call.propagateToReplicas(argv);
            if (call.mayBlock()) {
                return agent.host()
                        .replicaCommands()
                        .await(call, informed, timeoutMs, TIMED_OUT, this::applyAcknowledged);
            }
        }
        apply(peer);
        return call.reply().ok();
    }

    private void applyAcknowledged(Reply reply) {
        try {
            checkRole();
            apply(validate());
            reply.ok();
        } catch (CommandError e) { // the cluster has changed during the wait
            reply.error(e.text());
        }
    }

    private void checkRole() {
        if (agent.state().myself().isReplica() && !fromMaster) {
            throw new CommandError("ERR Please use SETSLOT only with masters.");
        }
    }

    /** Checks the preconditions and returns the node that the command names, or this node for {@code STABLE}. */
    private KnownNode validate() {
        ClusterState state = agent.state();
        boolean mine = state.owner(slot) == state.myself();
        if (action == Action.STABLE) {
            return state.myself();
        } else if (action == Action.MIGRATING && !mine) {
            throw new CommandError("ERR I'm not the owner of hash slot " + slot);
        } else if (action == Action.IMPORTING && mine) {
            throw new CommandError("ERR I'm already the owner of hash slot " + slot);
        }
        KnownNode peer = state.lookup(peerId);
        if (peer == null) {
            throw new CommandError(
                    (action == Action.NODE ? "ERR Unknown node " : "ERR I don't know about node ") + peerId);
        }
        if (peer.isReplica()) {
            throw new CommandError("ERR Target node is not a master");
        }
        if (action != Action.NODE
                && peer.isMyself()
                && agent.config().profile().has(ClusterFeature.SETSLOT_REFUSES_MYSELF)) {
            throw new CommandError("ERR Target node is myself");
        }
        if (action == Action.NODE && mine && !peer.isMyself() && agent.host().keysInSlot(slot) > 0) {
            throw new CommandError("ERR Can't assign hashslot " + slot
                    + " to a different node while I still hold keys for this hash slot.");
        }
        return peer;
    }

    private void apply(KnownNode peer) {
        ClusterState state = agent.state();
        switch (action) {
            case MIGRATING -> state.migratingTo(slot, peer);
            case IMPORTING -> state.importingFrom(slot, peer);
            case STABLE -> stabilise();
            case NODE -> assign(peer);
        }
        save();
    }

    /** Applies the command of this replica's master, which has validated it against its own view. */
    private void follow() {
        ClusterState state = agent.state();
        KnownNode peer = state.lookup(peerId);
        agent.host().dropStaleMigrations(state);
        switch (action) {
            case MIGRATING -> state.migratingTo(slot, peer);
            case IMPORTING -> state.importingFrom(slot, peer);
            case STABLE -> stabilise();
            case NODE -> {
                stabilise();
                if (peer != null && peer.isMaster() && !peer.isMyself() && !isLastSlotOfMaster()) {
                    state.unassignSlot(slot);
                    state.assignSlot(slot, peer);
                }
            }
        }
        save();
    }

    /** The last slot is left to gossip, which then also makes this replica follow the new owner. */
    private boolean isLastSlotOfMaster() {
        KnownNode master = agent.state().myself().master();
        return master != null
                && agent.state().owner(slot) == master
                && master.slots().count() == 1;
    }

    private void stabilise() {
        agent.state().importingFrom(slot, null);
        agent.state().migratingTo(slot, null);
    }

    private void assign(KnownNode target) {
        ClusterState state = agent.state();
        KnownNode myself = state.myself();
        boolean mine = state.owner(slot) == myself;
        if (agent.host().keysInSlot(slot) == 0) {
            state.migratingTo(slot, null);
        }
        state.unassignSlot(slot);
        state.assignSlot(slot, target);
        if (mine && target != myself && myself.slots().isEmpty() && agent.allowReplicaMigration()) {
            agent.stateMachine().membership().replicate(target);
            state.defer(ClusterTodo.FSYNC);
        }
        if (target == myself && state.importingFrom(slot) != null) {
            state.bumpEpochWithoutConsensus();
            state.importingFrom(slot, null);
            state.defer(ClusterTodo.BROADCAST);
        }
    }

    private void save() {
        agent.state().defer(ClusterTodo.STATE | ClusterTodo.SAVE);
        agent.stateMachine().runDeferred(agent.env().steadyMs());
    }
}
