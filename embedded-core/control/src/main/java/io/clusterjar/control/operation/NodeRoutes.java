package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.NodeState;
import io.clusterjar.ProxyNode;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.control.fault.TopologyLock;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.operation.NodeChange.Verb;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ActionResult;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Routes that start, stop, add, remove and upgrade nodes. */
final class NodeRoutes {
    record RestartNode(
            @JsonPropertyDescription("Restarts with an empty disk.") @Nullable
            Boolean withoutData,

            @JsonPropertyDescription("Restarts as this server version, such as valkey-9.1.") @Nullable
            String version) {}

    record AddNode(
            @JsonPropertyDescription("The master of the new replica. Default: adds a master without slots.") @Nullable
            String replicaOf) {}

    record AddedNode(
            @JsonPropertyDescription("The name of the new node.")
            String node,

            @JsonPropertyDescription("Its client address.") String address,
            @JsonPropertyDescription("The recorded action.") Action action) {}

    record UpgradeCluster(
            @JsonPropertyDescription("The new server version, such as valkey-9.1.")
            String version) {}

    private record Addition(ClusterNode node, @Nullable ClusterNode master) implements Operation {
        @Override
        public Forms render() {
            Code call = master == null ? Code.of("#.addMaster()") : Code.of("#.addReplica($)", master);
            return new Forms(
                    "Add " + node.name() + (master == null ? " as a master" : " as a replica of " + master.name()),
                    Json.cli("POST", "/v1/nodes", new AddNode(master == null ? null : master.name())),
                    call.assignTo(ClusterNode.class, Code.Variable.of(node)));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.CHANGES_TOPOLOGY);
        }
    }

    private record Upgrade(ServerVersion version) implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Upgrade all nodes to " + version.id(),
                    Json.cli("POST", "/v1/upgrade", new UpgradeCluster(version.id())),
                    Code.of("#.rollingUpgrade($);", version));
        }
    }

    private NodeRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.post("/v1/nodes/{node}/restart", "Restarts a node from its files")
                        .slow()
                        .json(RestartNode.class, ActionResult.class, NodeRoutes::restart),
                Route.post("/v1/nodes/{node}/resume", "Resumes a paused node")
                        .json(ActionResult.class, NodeRoutes::resume),
                Route.post("/v1/nodes/{node}/stop", "Shuts a node down cleanly")
                        .json(ActionResult.class, NodeRoutes::stop),
                Route.post("/v1/nodes", "Adds a master or replica to a cluster")
                        .created()
                        .slow()
                        .json(
                                AddNode.class,
                                AddedNode.class,
                                (request, body) -> add(request.session(), body, EmbeddedClusterBuilder.MAX_NODES)),
                Route.delete("/v1/nodes/{node}", "Removes a cluster node after migrating its slots, or a proxy")
                        .slow()
                        .json(ActionResult.class, NodeRoutes::remove),
                Route.post("/v1/upgrade", "Moves a cluster to another version without downtime")
                        .slow()
                        .json(UpgradeCluster.class, ActionResult.class, NodeRoutes::upgrade));
    }

    private static ActionResult restart(Request request, RestartNode body) {
        ServerNode node = node(request);
        boolean withoutData = Fields.isTrue(body.withoutData());
        if (withoutData && body.version() != null) {
            throw ApiException.invalid("version", "version cannot be combined with `withoutData`");
        }
        ServerVersion version = body.version() == null ? null : version(body.version());
        if (version != null) {
            node.restartAs(version);
        } else if (withoutData) {
            node.restartWithoutData();
        } else {
            node.restart();
        }
        return request.session()
                .record(new NodeChange(withoutData ? Verb.RESTART_WITHOUT_DATA : Verb.RESTART, node, version));
    }

    private static ActionResult resume(Request request) {
        ServerNode node = node(request);
        if (node.state() == NodeState.DOWN) {
            throw ApiException.conflict(node.name() + " is down, not paused; restart it");
        }
        node.resume();
        return request.session().record(new NodeChange(Verb.RESUME, node, null));
    }

    private static ActionResult stop(Request request) {
        ServerNode node = node(request);
        node.stop();
        return request.session().record(new NodeChange(Verb.STOP, node, null));
    }

    static AddedNode add(Session session, AddNode body, int maxNodes) {
        EmbeddedCluster cluster = session.cluster("Adding a node");
        ClusterNode master = body.replicaOf() == null ? null : session.node("replicaOf", body.replicaOf());
        return TopologyLock.call(session, () -> {
            if (cluster.nodes().size() >= maxNodes) {
                throw ApiException.tooMany("A cluster can have at most " + maxNodes + " nodes; remove one first");
            }
            ClusterNode node = master == null
                    ? cluster.addMaster()
                    : Fields.attribute("replicaOf", () -> cluster.addReplica(master));
            return new AddedNode(node.name(), node.address(), session.actions().add(new Addition(node, master)));
        });
    }

    private static ActionResult remove(Request request) {
        Session session = request.session();
        return TopologyLock.call(session, () -> {
            ServerNode node = node(request);
            if (node instanceof ProxyNode proxy) {
                proxy.close();
            } else {
                session.cluster("Removing a node").removeNode(session.node("node", node.name()));
            }
            return session.record(new NodeChange(Verb.REMOVE, node, null));
        });
    }

    private static ActionResult upgrade(Request request, UpgradeCluster body) {
        Session session = request.session();
        ServerVersion version = version(body.version());
        EmbeddedCluster cluster = session.cluster("A rolling upgrade");
        return TopologyLock.call(session, () -> {
            cluster.rollingUpgrade(version);
            return session.record(new Upgrade(version));
        });
    }

    private static ServerVersion version(String name) {
        return Fields.attribute("version", () -> ServerVersion.parse(Fields.text("version", name)));
    }

    private static ServerNode node(Request request) {
        return request.session().server("node", request.path("node"));
    }
}
