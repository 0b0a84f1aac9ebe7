package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.engine.util.Numbers;
import java.io.UncheckedIOException;

/** The {@code CLUSTER} subcommands that change nodes, roles and epochs. An instance handles one call. */
final class ClusterNodeCommands {
    private final ClusterAgent agent;
    private final ClusterState state;
    private final Call call;
    private final Args args;
    private final Reply reply;

    ClusterNodeCommands(ClusterAgent agent, Call call) {
        this.agent = agent;
        this.call = call;
        state = agent.state();
        args = call.args();
        reply = call.reply();
    }

    CallOutcome run(ClusterCommand command) {
        return switch (command) {
            case CLUSTER_BUMPEPOCH -> bumpEpoch();
            case CLUSTER_FAILOVER -> failOver();
            case CLUSTER_FORGET -> forget();
            case CLUSTER_MEET -> meet();
            case CLUSTER_REPLICATE -> replicate();
            case CLUSTER_RESET -> reset();
            case CLUSTER_SAVECONFIG -> saveConfig();
            case CLUSTER_SET_CONFIG_EPOCH -> setConfigEpoch();
            default -> throw new AssertionError(command);
        };
    }

    private CallOutcome applyAndReply() {
        agent.stateMachine().runDeferred(agent.env().steadyMs());
        return reply.ok();
    }

    private KnownNode node() {
        KnownNode node = state.lookup(args.text(2));
        if (node == null) {
            throw new CommandError("ERR Unknown node " + args.text(2));
        }
        return node;
    }

    private CallOutcome bumpEpoch() {
        boolean bumped = agent.stateMachine().bumpEpoch();
        agent.stateMachine().runDeferred(agent.env().steadyMs());
        return reply.status((bumped ? "BUMPED " : "STILL ") + state.myself().configEpoch());
    }

    private CallOutcome setConfigEpoch() {
        long epoch = NumericArgs.parseLong(args, 2);
        if (epoch < 0) {
            throw new CommandError("ERR Invalid config epoch specified: " + epoch);
        }
        if (state.nodes().size() > 1) {
            throw new CommandError(
                    "ERR The user can assign a config epoch only when the node does not know any other " + "node.");
        }
        if (state.myself().configEpoch() != 0) {
            throw new CommandError("ERR Node config epoch is already non-zero");
        }
        state.configEpoch(state.myself(), epoch);
        state.currentEpoch(Math.max(state.currentEpoch(), epoch));
        state.defer(ClusterTodo.STATE | ClusterTodo.SAVE);
        return applyAndReply();
    }

    private CallOutcome meet() {
        if (args.count() > 5) {
            throw CommandError.wrongSubcommand(args);
        }
        long port = port(3, "base");
        long busPort = args.count() == 5 ? port(4, "bus") : port + Address.BUS_PORT_OFFSET;
        String ip = args.text(2);
        if (!IpLiterals.isLiteral(ip) || !isPort(port) || !isPort(busPort)) {
            throw new CommandError("ERR Invalid node address specified: " + ip + ":" + args.text(3));
        }
        agent.stateMachine()
                .membership()
                .meet(ip, (int) port, (int) busPort, agent.env().steadyMs());
        return applyAndReply();
    }

    private static boolean isPort(long port) {
        return port > 0 && port <= Address.MAX_PORT;
    }

    private long port(int index, String kind) {
        try {
            return Numbers.parseLong(args.buffer(), args.offset(index), args.length(index));
        } catch (InvalidNumberException _) {
            throw new CommandError("ERR Invalid " + kind + " port specified: " + args.text(index));
        }
    }

    private CallOutcome forget() {
        KnownNode node = state.lookup(args.text(2));
        if (node == null) {
            if (state.blacklist().contains(args.text(2), agent.env().steadyMs())) {
                return reply.ok();
            }
            throw new CommandError("ERR Unknown node " + args.text(2));
        }
        if (node.isMyself()) {
            throw new CommandError("ERR I tried hard but I can't forget myself...");
        }
        if (state.myself().isReplica() && state.myself().master() == node) {
            throw new CommandError("ERR Can't forget my master!");
        }
        agent.stateMachine().membership().forget(node, agent.env().steadyMs());
        return applyAndReply();
    }

    private CallOutcome replicate() {
        if (args.count() > 3) { // only the arity of Valkey 9 allows this
            if (args.count() > 4 || !args.is(2, "no") || !args.is(3, "one")) {
                throw CommandError.wrongSubcommand(args);
            }
            if (state.myself().isReplica()) {
                agent.stateMachine().leaveShard();
                agent.host().guard().onShardLeft();
            }
            return applyAndReply();
        }
        KnownNode node = node();
        KnownNode myself = state.myself();
        if (node == myself) {
            throw new CommandError("ERR Can't replicate myself");
        }
        if (node.isReplica()) {
            throw new CommandError("ERR I can only replicate a master, not a replica.");
        }
        if (myself.isMaster() && (!myself.slots().isEmpty() || agent.host().hasKeys())) {
            throw new CommandError("ERR To set a master the node must be empty and without assigned slots.");
        }
        if (myself.isMaster() || !node.isInShardOf(myself)) {
            agent.host().guard().onShardLeft();
        }
        agent.stateMachine().membership().replicate(node);
        return applyAndReply();
    }

    private CallOutcome failOver() {
        boolean force = false;
        boolean takeOver = false;
        if (args.count() == 3) {
            force = args.is(2, "force");
            takeOver = args.is(2, "takeover");
            if (!force && !takeOver) {
                throw CommandError.syntax();
            }
        } else if (args.count() > 3 && call.profile().has(ClusterFeature.SHUTDOWN_FAILOVER)) {
            // A master that shuts down sends FORCE REPLICAID to all of its replicas.
            if (!call.mustObey() || args.count() != 5 || !args.is(2, "force") || !args.is(3, "replicaid")) {
                throw CommandError.syntax();
            } else if (!args.text(4).equals(agent.id())) {
                return reply.ok();
            }
            force = true;
        } else if (args.count() > 3) {
            throw CommandError.wrongSubcommand(args);
        }
        KnownNode myself = state.myself();
        if (myself.isMaster()) {
            throw new CommandError("ERR You should send CLUSTER FAILOVER to a replica");
        }
        KnownNode master = myself.master();
        if (master == null) {
            throw new CommandError("ERR I'm a replica but my master is unknown to me");
        }
        if (!force && !takeOver && (master.isFailed() || master.link() == null)) {
            throw new CommandError("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE");
        }
        if ((force || takeOver) && !agent.host().guard().mayStandForElection()) {
            throw new CommandError("ERR This replica lacks the data of its shard. If no other copy will return, run"
                    + " `clusterjar edge accept-data-loss`");
        }
        if (takeOver) {
            agent.stateMachine().takeOver(agent.env().steadyMs());
        } else {
            agent.stateMachine().startManualFailover(force, agent.env().steadyMs());
        }
        return applyAndReply();
    }

    private CallOutcome reset() {
        boolean hard = false;
        if (args.count() == 3) {
            hard = args.is(2, "hard");
            if (!hard && !args.is(2, "soft")) {
                throw CommandError.syntax();
            }
        } else if (args.count() > 3) {
            throw CommandError.wrongSubcommand(args);
        }
        if (state.myself().isMaster() && agent.host().hasKeys()) {
            throw new CommandError("ERR CLUSTER RESET can't be called with master nodes containing keys");
        }
        agent.stateMachine().reset(hard, agent.env().steadyMs());
        agent.host().guard().onShardLeft();
        return applyAndReply();
    }

    private CallOutcome saveConfig() {
        try {
            agent.stateMachine().save(true);
        } catch (UncheckedIOException e) {
            throw new CommandError("ERR error saving the cluster node config: "
                    + (e.getCause() == null ? e.getMessage() : e.getCause().getMessage()));
        }
        return reply.ok();
    }
}
