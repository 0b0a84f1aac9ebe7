package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.cluster.migration.MigrationHost;
import io.clusterjar.engine.cluster.migration.MigrationPorts;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.replication.Replication;

/** Gives atomic slot migration access to the cluster state machine. */
final class AgentMigrationHost implements MigrationHost {
    private final ClusterAgent agent;

    private AgentMigrationHost(ClusterAgent agent) {
        this.agent = agent;
    }

    /** Creates the migrations of a node and registers their commands. */
    static AtomicMigrations install(
            ClusterAgent agent,
            Net net,
            Dataset dataset,
            ExecutionState execution,
            CommandTable commands,
            NestedCalls nestedCalls,
            Replication replication) {
        return new AtomicMigrations(new MigrationPorts(
                new AgentMigrationHost(agent),
                net,
                agent.env(),
                dataset,
                execution,
                commands,
                nestedCalls,
                replication));
    }

    @Override
    public ClusterState state() {
        return agent.state();
    }

    @Override
    public void applyChanges() {
        agent.state().defer(ClusterTodo.STATE | ClusterTodo.SAVE | ClusterTodo.FSYNC);
        agent.stateMachine().runDeferred(agent.env().steadyClock().nowMs());
    }

    @Override
    public boolean tryReplicate(KnownNode master) {
        if (!agent.allowReplicaMigration()) {
            return false;
        }
        agent.stateMachine().membership().replicate(master);
        return true;
    }
}
