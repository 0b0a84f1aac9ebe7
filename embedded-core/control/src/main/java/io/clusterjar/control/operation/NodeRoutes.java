package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.NodeState;
import io.clusterjar.ProxyNode;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.control.fault.Actions;
import io.clusterjar.control.fault.Actions.ActionResult;
import io.clusterjar.control.fault.Expression;
import io.clusterjar.control.fault.Fields;
import io.clusterjar.control.fault.TopologyLock;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.List;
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
        Session session = request.session();
        Expression<ServerNode> node = node(request);
        String name = node.value().name();
        if (body.version() != null) {
            if (Fields.isTrue(body.withoutData())) {
                throw ApiException.invalid("version", "version cannot be combined with withoutData");
            }
            ServerVersion version = version(body.version());
            node.value().restartAs(version);
            return Actions.result(
                    session,
                    "Restart " + name + " as " + version.id(),
                    node.source("restartAs", version) + ";",
                    Quoting.cli("restart", name, "--server-version", version.id()));
        }
        if (Fields.isTrue(body.withoutData())) {
            node.value().restartWithoutData();
            return Actions.result(
                    session,
                    "Restart " + name + " without data",
                    node.source("restartWithoutData") + ";",
                    Quoting.cli("restart", name, "--without-data"));
        }
        node.value().restart();
        return Actions.result(session, "Restart " + name, node.source("restart") + ";", Quoting.cli("restart", name));
    }

    private static ActionResult resume(Request request) {
        Expression<ServerNode> node = node(request);
        String name = node.value().name();
        if (node.value().state() == NodeState.DOWN) {
            throw ApiException.conflict(name + " is down, not paused; restart it");
        }
        node.value().resume();
        return Actions.result(
                request.session(), "Resume " + name, node.source("resume") + ";", Quoting.cli("resume", name));
    }

    private static ActionResult stop(Request request) {
        Expression<ServerNode> node = node(request);
        String name = node.value().name();
        node.value().stop();
        return Actions.result(
                request.session(),
                "Stop " + name,
                node.source("stop") + ";",
                Quoting.cli("api", "POST", "/v1/nodes/" + name + "/stop"));
    }

    static AddedNode add(Session session, AddNode body, int maxNodes) {
        Expression<EmbeddedCluster> cluster = cluster(session, "Adding a node");
        ClusterNode master = body.replicaOf() == null ? null : session.node("replicaOf", body.replicaOf());
        return TopologyLock.call(session, () -> {
            if (cluster.value().nodes().size() >= maxNodes) {
                throw ApiException.tooMany("A cluster can have at most " + maxNodes + " nodes; remove one first");
            }
            Expression<ClusterNode> added = master == null
                    ? cluster.call(EmbeddedCluster::addMaster, "addMaster")
                    : Fields.attribute(
                            "replicaOf",
                            () -> cluster.call(
                                    nodes -> nodes.addReplica(master), "addReplica", Expression.of(session, master)));
            ClusterNode node = added.value();
            String variable = node.name().replace("-", "");
            Action action = Actions.add(
                    session,
                    "Add " + node.name() + (master == null ? " as a master" : " as a replica of " + master.name()),
                    "ClusterNode " + variable + " = " + added.java() + ";",
                    Json.cli("POST", "/v1/nodes", body));
            session.declare(node, variable, action);
            return new AddedNode(node.name(), node.address(), action);
        });
    }

    private static ActionResult remove(Request request) {
        Session session = request.session();
        return TopologyLock.call(session, () -> {
            Expression<ServerNode> node = node(request);
            String name = node.value().name();
            String java;
            if (node.value() instanceof ProxyNode proxy) {
                proxy.close();
                java = "((ProxyNode) " + node.java() + ").close();";
            } else {
                Expression<EmbeddedCluster> cluster = cluster(session, "Removing a node");
                cluster.value().removeNode(session.node("node", name));
                java = cluster.source("removeNode", node) + ";";
            }
            return Actions.result(session, "Remove " + name, java, Quoting.cli("api", "DELETE", "/v1/nodes/" + name));
        });
    }

    private static ActionResult upgrade(Request request, UpgradeCluster body) {
        Session session = request.session();
        ServerVersion version = version(body.version());
        Expression<EmbeddedCluster> cluster = cluster(session, "A rolling upgrade");
        return TopologyLock.call(session, () -> {
            cluster.value().rollingUpgrade(version);
            return Actions.result(
                    session,
                    "Upgrade all nodes to " + version.id(),
                    cluster.source("rollingUpgrade", version) + ";",
                    Json.cli("POST", "/v1/upgrade", body));
        });
    }

    private static ServerVersion version(String name) {
        return Fields.attribute("version", () -> ServerVersion.parse(Fields.text("version", name)));
    }

    private static Expression<ServerNode> node(Request request) {
        return Expression.of(request.session(), request.session().server("node", request.path("node")));
    }

    static Expression<EmbeddedCluster> cluster(Session session, String operation) {
        return new Expression<>(session.cluster(operation), session.variable());
    }
}
