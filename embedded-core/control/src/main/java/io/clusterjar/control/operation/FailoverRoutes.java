package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.action.ClockJump;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Session;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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

    /** A failover. Its statements depend on the state in which it ran. */
    private record Failover(
            ClusterNode selected,
            ClusterNode old,
            ClusterNode promoted,
            Mode mode,
            boolean managed,
            List<Code> statements)
            implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Fail over from " + old.name() + " to " + promoted.name()
                            + (mode == Mode.DEFAULT ? "" : " (" + Json.name(mode) + ")"),
                    CommandLine.of("failover", selected)
                            .option("--" + Json.name(mode), mode != Mode.DEFAULT)
                            .text(),
                    statements);
        }

        @Override
        public Set<Trait> traits() {
            return managed ? Set.of(Trait.RUNS_COMMANDS, Trait.CHANGES_TOPOLOGY) : Set.of(Trait.RUNS_COMMANDS);
        }
    }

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
        try (ClockJump jump = new ClockJump(session)) {
            ClusterNode promoted = switch (session.topology().kind()) {
                case CLUSTER -> failover.inCluster();
                case SENTINEL -> failover.withSentinels((EmbeddedSentinel) deployment, selected == replica);
                case STANDALONE -> failover.standalone((EmbeddedRedis) deployment);
            };
            Failover done = new Failover(
                    selected, old, promoted, mode, session.topology().hasManagedFailover(), failover.statements());
            return new FailoverResult(promoted.name(), jump.record(done));
        }
    }

    private static ClusterNode select(Session session, FailoverRequest body) {
        Fields.atMostOne(body, "", List.of("node", "key", "masterName"));
        RedisDeployment deployment = session.deployment();
        if (body.node() != null) {
            return session.node("node", body.node());
        }
        if (body.masterName() != null) {
            String name = Shard.checkMasterName(session.topology(), body.masterName());
            return ((EmbeddedSentinel) deployment).masterNamed(name);
        }
        if (body.key() != null) {
            if (!session.topology().hasSlots()) {
                throw Fields.notApplicable("key", "a deployment that is not a cluster");
            }
            return ((EmbeddedCluster) deployment).masterOf(body.key());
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
