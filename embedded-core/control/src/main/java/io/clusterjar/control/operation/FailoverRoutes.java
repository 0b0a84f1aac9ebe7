package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.fault.Actions;
import io.clusterjar.control.fault.Fields;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The route that runs a manual failover in any kind of deployment. */
final class FailoverRoutes {
    enum Mode {
        DEFAULT,
        FORCE,
        TAKEOVER
    }

    record FailoverRequest(
            @JsonPropertyDescription(
                    "The replica to promote, or the master to replace. Default: the first shard with a replica.")
            @Nullable
            String node,

            @JsonPropertyDescription("Cluster: replaces the master of this key; instead of node.") @Nullable
            String key,

            @JsonPropertyDescription("Sentinel: replaces the master with this name; instead of node.") @Nullable
            String masterName,

            @JsonPropertyDescription("force does not involve the old master, and takeover also skips the election.")
            @Nullable
            Mode mode) {}

    record FailoverResult(
            @JsonPropertyDescription("The name of the new master.")
            String master,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    private FailoverRoutes() {}

    static List<Route> routes() {
        return List.of(Route.post("/v1/failover", "Promotes a replica and returns once it is the master")
                .slow()
                .json(
                        FailoverRequest.class,
                        FailoverResult.class,
                        (request, body) -> failover(request.session(), body)));
    }

    private static FailoverResult failover(Session session, FailoverRequest body) {
        Mode mode = Objects.requireNonNullElse(body.mode(), Mode.DEFAULT);
        RedisDeployment deployment = session.deployment();
        ClusterNode selected = select(session, body);
        ClusterNode replica = selected.isMaster() ? bestReplica(deployment, selected) : selected;
        if (!replica.isRunning()) {
            throw ApiException.conflict(
                    replica.name() + " cannot be promoted because it is " + Json.name(replica.state()));
        }
        ClusterNode old = replica.master()
                .orElseThrow(() ->
                        ApiException.conflict(replica.name() + " is not the replica of a node of this deployment"));
        ManualFailover failover = new ManualFailover(session, old, replica, mode);
        ClusterNode promoted = replica;
        if (deployment instanceof EmbeddedSentinel sentinel) {
            promoted = failover.withSentinels(sentinel, selected == replica);
        } else if (deployment instanceof EmbeddedRedis standalone) {
            failover.standalone(standalone);
        } else {
            failover.inCluster();
        }
        List<String> words = new ArrayList<>(List.of("failover", selected.name()));
        if (mode != Mode.DEFAULT) {
            words.add("--" + Json.name(mode));
        }
        String description = "Fail over from " + old.name() + " to " + promoted.name()
                + (mode == Mode.DEFAULT ? "" : " (" + Json.name(mode) + ")");
        return new FailoverResult(
                promoted.name(), Actions.add(session, description, failover.java(), Quoting.cli(words)));
    }

    private static ClusterNode select(Session session, FailoverRequest body) {
        Fields.atMostOne(body, "", List.of("node", "key", "masterName"));
        RedisDeployment deployment = session.deployment();
        if (body.node() != null) {
            return session.node("node", body.node());
        }
        if (body.masterName() != null) {
            String name = Shard.checkMasterName(session, body.masterName());
            return ((EmbeddedSentinel) deployment).masterNamed(name);
        }
        if (body.key() != null) {
            if (!(deployment instanceof EmbeddedCluster cluster)) {
                throw Fields.notApplicable("key", "a deployment that is not a cluster");
            }
            return cluster.masterOf(body.key());
        }
        return deployment.nodes().stream()
                .filter(node -> node.isMaster() && !deployment.replicasOf(node).isEmpty())
                .findFirst()
                .orElseThrow(() -> ApiException.conflict("No master has a running replica to promote"));
    }

    private static ClusterNode bestReplica(RedisDeployment deployment, ClusterNode master) {
        return deployment
                .queryAtomically(() -> deployment.replicasOf(master).stream()
                        .max(Comparator.comparingLong(ClusterNode::replicationOffset)))
                .orElseThrow(() -> ApiException.conflict(master.name() + " has no running replica to promote"));
    }
}
