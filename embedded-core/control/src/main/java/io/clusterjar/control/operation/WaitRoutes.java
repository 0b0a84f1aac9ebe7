package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.Await;
import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.action.WaitCondition;
import io.clusterjar.control.fault.Actions;
import io.clusterjar.control.fault.Expression;
import io.clusterjar.control.fault.Fields;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The route that waits for a condition. */
final class WaitRoutes {
    static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    record WaitRequest(
            @JsonPropertyDescription("The condition. It determines which other fields apply.")
            WaitCondition condition,

            @JsonPropertyDescription("The node of the condition. For master-changed, the old master.") @Nullable
            String node,

            @JsonPropertyDescription("replica-of: the master. sees-failed: the failed node.") @Nullable
            String other,

            @JsonPropertyDescription("Selects the master of this key's slot.") @Nullable
            String key,

            @JsonPropertyDescription("Selects the master of this slot, 0 to 16383.") @Nullable
            Integer slot,

            @JsonPropertyDescription("Selects the master that the sentinels monitor under this name.") @Nullable
            String masterName,

            @JsonPropertyDescription("Real time, at most 10m. Default: 60s.") @Nullable
            Duration timeout,

            @JsonPropertyDescription("Advances the clock from event to event while waiting, by up to 1h.") @Nullable
            Boolean fastForward) {}

    record WaitResult(
            @JsonPropertyDescription("The cluster time that passed during the wait.")
            long waitedMs,

            @JsonPropertyDescription("The master, for the conditions on a shard's master.") @Nullable
            String master,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    /** A resolved condition: the Java that follows {@code await()}, and the call, which may return a master. */
    private record Wait(String java, Function<Await, Optional<ClusterNode>> call) {
        static Wait of(String java, Consumer<Await> call) {
            return new Wait(java, await -> {
                call.accept(await);
                return Optional.empty();
            });
        }
    }

    private WaitRoutes() {}

    static List<Route> routes() {
        return List.of(Route.post(Route.AWAIT_PATH, "Waits until a condition holds")
                .slow()
                .json(WaitRequest.class, WaitResult.class, (request, body) -> await(request.session(), body)));
    }

    private static WaitResult await(Session session, WaitRequest body) {
        Fields.allowOnly(body, "condition", body.condition(), body.condition().fields());
        Duration timeout = body.timeout() == null
                ? Await.DEFAULT_DEADLINE
                : Durations.atMost("timeout", Fields.positive("timeout", body.timeout()), MAX_TIMEOUT);
        List<ClusterNode> nodes = new ArrayList<>();
        if (body.condition().fields().contains("node")) {
            nodes.add(session.node("node", ApiException.require(body.node(), "node")));
        }
        if (body.condition().fields().contains("other")) {
            nodes.add(session.node("other", ApiException.require(body.other(), "other")));
        }
        Wait wait = resolve(session, body, nodes);
        ClusterClock clock = session.deployment().clock();
        boolean fastForward = Fields.isTrue(body.fastForward());
        // A running clock passes through the same events either way, so a test need not wait in real time.
        String java = session.variable() + ".await()"
                + (timeout.compareTo(Await.DEFAULT_DEADLINE) > 0 ? ".atMost(" + Durations.java(timeout) + ")" : "")
                + (fastForward || !clock.isFrozen() ? ".fastForward()" : "")
                + wait.java() + ";";
        Instant start = clock.now();
        Optional<ClusterNode> master = run(session, wait, timeout, fastForward);
        long waitedMs = Duration.between(start, clock.now()).toMillis();
        Action action = Actions.add(session, body.condition().describe(nodes), java, cli(body, nodes));
        return new WaitResult(waitedMs, master.map(ClusterNode::name).orElse(null), action);
    }

    private static Optional<ClusterNode> run(Session session, Wait wait, Duration timeout, boolean fastForward) {
        ClusterClock clock = session.deployment().clock();
        Await await = session.deployment().await().atMost(timeout);
        Instant start = clock.now();
        try {
            return wait.call().apply(fastForward ? await.fastForward() : await);
        } catch (AwaitTimeoutException e) {
            if (fastForward) {
                ClockRoutes.logAdvance(session, Duration.between(start, clock.now()));
            } else if (clock.isFrozen()) {
                throw new ApiException(
                        409, "timeout", "The clock is frozen; unfreeze it or set fastForward. " + e.getMessage(), null);
            }
            throw e;
        }
    }

    private static Wait resolve(Session session, WaitRequest body, List<ClusterNode> nodes) {
        return switch (body.condition()) {
            case CLUSTER_OK -> Wait.of(".clusterOk()", Await::clusterOk);
            case CONVERGED -> Wait.of(".converged()", Await::converged);
            case REPLICATED -> Wait.of(".replicated()", Await::replicated);
            case MASTER_CHANGED -> onMaster(session, body, nodes, "isNot", master -> master.isNot(nodes.get(0)));
            case MASTER_IS -> onMaster(session, body, nodes, "is", master -> master.is(nodes.get(0)));
            case MASTER_KNOWN -> onMaster(session, body, nodes, "isKnown", Await.MasterAwait::isKnown);
            case RUNNING -> onNode(session, nodes, "isRunning", Await.NodeAwait::isRunning);
            case DOWN -> onNode(session, nodes, "isDown", Await.NodeAwait::isDown);
            case MASTER -> onNode(session, nodes, "isMaster", Await.NodeAwait::isMaster);
            case REPLICA -> onNode(session, nodes, "isReplica", Await.NodeAwait::isReplica);
            case REPLICA_OF -> onNode(session, nodes, "isReplicaOf", node -> node.isReplicaOf(nodes.get(1)));
            case NODE_CLUSTER_OK -> onNode(session, nodes, "isClusterOk", Await.NodeAwait::isClusterOk);
            case CLUSTER_DOWN -> onNode(session, nodes, "isClusterDown", Await.NodeAwait::isClusterDown);
            case SUSPECTED -> suspected(session, nodes.get(0));
            case SEES_FAILED -> onNode(session, nodes, "seesFailed", node -> node.seesFailed(nodes.get(1)));
        };
    }

    private static Wait suspected(Session session, ClusterNode suspect) {
        List<ClusterNode> peers = session.cluster("condition=suspected").nodes();
        String description = suspect.name() + " is suspected";
        return Wait.of(
                ".until(" + Quoting.java(description) + ", () -> " + session.variable()
                        + ".nodes().stream().anyMatch(peer -> peer.isRunning() && peer.suspects("
                        + session.java(suspect) + ")))",
                await -> await.until(description, () -> peers.stream()
                        .anyMatch(peer -> peer.isRunning() && peer.suspects(suspect))));
    }

    private static Wait onNode(
            Session session, List<ClusterNode> nodes, String method, Consumer<Await.NodeAwait> call) {
        String arguments =
                Expression.varargs(session, nodes.subList(1, nodes.size())).java();
        return Wait.of(
                ".node(" + session.java(nodes.get(0)) + ")." + method + "(" + arguments + ")",
                await -> call.accept(await.node(nodes.get(0))));
    }

    private static Wait onMaster(
            Session session,
            WaitRequest body,
            List<ClusterNode> nodes,
            String method,
            Function<Await.MasterAwait, ClusterNode> call) {
        Fields.atMostOne(body, "", List.of("key", "slot", "masterName"));
        Shard shard = Shard.select(session, body.key(), body.slot(), body.masterName())
                .orElseGet(() -> Shard.implied(session, nodes.stream().findFirst()));
        return new Wait(
                shard.java() + "." + method + "("
                        + Expression.varargs(session, nodes).java() + ")",
                await -> Optional.of(call.apply(shard.master().apply(await))));
    }

    private static String cli(WaitRequest body, List<ClusterNode> nodes) {
        if (body.condition() == WaitCondition.MASTER_KNOWN) {
            return Json.cli("POST", "/v1/await", body);
        }
        List<String> words = new ArrayList<>(List.of("await", Json.name(body.condition())));
        nodes.forEach(node -> words.add(node.name()));
        if (body.key() != null) {
            words.addAll(Actions.option("--key", body.key()));
        }
        if (body.slot() != null) {
            words.addAll(List.of("--slot", body.slot().toString()));
        }
        if (body.masterName() != null) {
            words.addAll(Actions.option("--master-name", body.masterName()));
        }
        if (body.timeout() != null) {
            words.addAll(List.of("--timeout", Durations.cli(body.timeout())));
        }
        if (Fields.isTrue(body.fastForward())) {
            words.add("--fast-forward");
        }
        return Quoting.cli(words);
    }
}
