package io.clusterjar.engine.site;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.site.election.Renaming;
import io.clusterjar.engine.site.election.StoredCopy;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.MasterRules;
import java.util.ArrayList;
import java.util.List;

/** The requests with which a driver changes how a node appears in gossip. Confined to the node's thread. */
record GossipRequests(Engine engine, ClusterAgent cluster, MasterRules master, StoredCopy stored) {
    /** Implements {@link SiteRequest#REJOIN}. */
    void rejoin(String masterId) {
        KnownNode node = cluster.state().lookup(masterId);
        if (node != null && node.isMaster() && cluster.state().myself().isReplica()) {
            cluster.stateMachine().membership().replicate(node);
            cluster.stateMachine().runDeferred(engine.env().steadyMs());
        }
    }

    /** Implements {@link SiteRequest#RAISE}. */
    void raiseEpoch(long above) {
        ClusterState state = cluster.state();
        if (master.isActive()) {
            state.currentEpoch(Math.max(state.currentEpoch(), above));
            state.bumpEpoch();
            cluster.stateMachine().save(true);
            cluster.broadcastPong();
        }
    }

    /**
     * Implements {@link SiteRequest#RENAME}. Closes all other connections, as a restart does, because a peer checks
     * this node's ID only when it connects.
     *
     * @param onRenamed runs unless the node already had its new ID
     */
    void rename(EngineCall call, List<String> arguments, Runnable onRenamed) {
        Renaming renaming = new Renaming(arguments.get(0));
        List<String> staying = List.of(arguments.get(1).split(",", -1));
        if (Renaming.of(cluster.id()).equals(renaming)) {
            return;
        } else if (!staying.contains(renaming.memberOf(cluster.id()))) {
            throw new CommandError("ERR This node is not among those that stay");
        }
        List<Connection> others = new ArrayList<>(engine.connections().all());
        others.remove(call.connection());
        others.forEach(Connection::kill);
        stored.rename(cluster, renaming, staying);
        master.setLost(List.of());
        onRenamed.run();
    }
}
