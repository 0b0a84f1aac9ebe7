package io.clusterjar.engine.cluster.fanout;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.port.net.Net;
import org.jspecify.annotations.Nullable;

/** The port to the other shards of one cluster node. */
public final class ClusterShards implements Shards {
    static final String CLUSTER_DOWN = "CLUSTERDOWN The cluster is down";

    /** The status with which a step asks to be sent again. */
    static final String POSTPONED = "POSTPONED";

    private final Engine engine;
    private final ClusterAgent agent;
    private final ShardLinks links;
    private final ShardCommands commands;

    /** Creates the port, and adds its internal commands to the engine. */
    public ClusterShards(Engine engine, ClusterAgent agent, Net net) {
        this.engine = engine;
        this.agent = agent;
        links = new ShardLinks(engine, net);
        commands = new ShardCommands(agent::state, engine.commands());
        engine.commands().add(commands);
    }

    @Override
    public @Nullable Step step() {
        return commands.step();
    }

    @Override
    public boolean isLocal(Call call) {
        if (EngineCall.of(call).caller().mustObey()) {
            return true;
        }
        ClusterState state = agent.state();
        KnownNode myself = state.myself();
        for (KnownNode node : state.nodes()) {
            if (!node.slots().isEmpty() && node != myself && node != myself.master()) {
                return false;
            }
        }
        return state.openSlots().isEmpty();
    }

    @Override
    public void requireAvailable(Call call) {
        EngineCall engineCall = EngineCall.of(call);
        if (!engineCall.mayBlock()) {
            throw new CommandError("ERR " + engineCall.command().name()
                    + " runs on all shards, which needs a connection outside a transaction or script: Cannot block");
        }
        ClusterState state = agent.state();
        if (!state.ok()
                && (engineCall.command().has(CommandFlag.WRITE)
                        || !call.config().flag(ConfigKey.CLUSTER_ALLOW_READS_WHEN_DOWN))) {
            throw new CommandError(CLUSTER_DOWN);
        }
        for (KnownNode node : state.nodes()) {
            if (node.isFailed() && !node.slots().isEmpty()) {
                throw new CommandError(unavailable(node, "has failed"));
            }
        }
    }

    @Override
    public CallOutcome gather(Call call, Merger merger) {
        return start(ShardCommands.Kind.READ, EngineCall.of(call), merger);
    }

    @Override
    public CallOutcome broadcast(Call call, Merger merger) {
        return start(ShardCommands.Kind.WRITE, EngineCall.of(call), merger);
    }

    private CallOutcome start(ShardCommands.Kind kind, EngineCall call, Merger merger) {
        requireAvailable(call);
        return new FanOut(engine, agent.state(), links, kind, call, merger).start(call);
    }

    /** Ends the current step with a request to repeat it. Blocking would delay the other steps on its connection. */
    public static CallOutcome postponeStep(Call call) {
        return call.reply().status(POSTPONED);
    }

    static String unavailable(KnownNode node, String reason) {
        return "CLUSTERDOWN The shard at " + address(node) + " " + reason;
    }

    static String address(KnownNode node) {
        return node.ip() + ":" + node.anyPort();
    }

    /** Drops the connections, which fails the requests in progress. */
    public void reset() {
        links.abortAll();
    }

    public void close() {
        links.close();
    }
}
