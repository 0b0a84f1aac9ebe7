package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.Await;
import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.action.Wait;
import io.clusterjar.control.action.WaitCondition;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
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
        Shard shard = null;
        if (body.condition().fields().contains("slot")) {
            Fields.atMostOne(body, "", List.of("key", "slot", "masterName"));
            shard = Shard.select(session.topology(), body.key(), body.slot(), body.masterName())
                    .orElseGet(() ->
                            Shard.implied(session.topology(), nodes.stream().findFirst()));
            session.topology().requireKeyIdentifiesMaster();
        }
        ClusterClock clock = session.deployment().clock();
        Wait wait = new Wait(
                body.condition(), nodes, shard, body.timeout(), Fields.isTrue(body.fastForward()), clock.isFrozen());
        Instant start = clock.now();
        ClusterNode master = run(session, wait, timeout);
        long waitedMs = Duration.between(start, clock.now()).toMillis();
        return new WaitResult(
                waitedMs,
                master == null ? null : master.name(),
                session.actions().add(wait));
    }

    private static @Nullable ClusterNode run(Session session, Wait wait, Duration timeout) {
        ClusterClock clock = session.deployment().clock();
        Await await = session.deployment().await().atMost(timeout);
        Instant start = clock.now();
        try {
            return call(session, wait, wait.fastForward() ? await.fastForward() : await);
        } catch (AwaitTimeoutException e) {
            if (wait.fastForward()) {
                session.actions()
                        .add(new Advance(Duration.between(start, clock.now()))); // a replay needs this time too
            } else if (clock.isFrozen()) {
                throw new ApiException(
                        409,
                        "timeout",
                        "The clock is frozen; unfreeze it or set `fastForward`. " + e.getMessage(),
                        null);
            }
            throw e;
        }
    }

    /** Waits, and returns the master if the condition is on a shard. */
    private static @Nullable ClusterNode call(Session session, Wait wait, Await await) {
        List<ClusterNode> nodes = wait.nodes();
        Supplier<Await.MasterAwait> master =
                () -> Objects.requireNonNull(wait.shard()).master(await);
        Supplier<Await.NodeAwait> node = () -> await.node(nodes.getFirst());
        return switch (wait.condition()) {
            case MASTER_CHANGED -> master.get().isNot(nodes.getFirst());
            case MASTER_IS -> master.get().is(nodes.getFirst());
            case MASTER_KNOWN -> master.get().isKnown();
            case CLUSTER_OK -> noMaster(await::clusterOk);
            case CONVERGED -> noMaster(await::converged);
            case REPLICATED -> noMaster(await::replicated);
            case RUNNING -> noMaster(node.get()::isRunning);
            case DOWN -> noMaster(node.get()::isDown);
            case MASTER -> noMaster(node.get()::isMaster);
            case REPLICA -> noMaster(node.get()::isReplica);
            case REPLICA_OF -> noMaster(() -> node.get().isReplicaOf(nodes.get(1)));
            case NODE_CLUSTER_OK -> noMaster(node.get()::isClusterOk);
            case CLUSTER_DOWN -> noMaster(node.get()::isClusterDown);
            case SEES_FAILED -> noMaster(() -> node.get().seesFailed(nodes.get(1)));
            case SUSPECTED -> noMaster(() -> awaitSuspicion(session, await, nodes.get(0)));
        };
    }

    private static @Nullable ClusterNode noMaster(Runnable wait) {
        wait.run();
        return null;
    }

    private static void awaitSuspicion(Session session, Await await, ClusterNode suspect) {
        List<ClusterNode> peers = session.cluster("The condition suspected").nodes();
        await.until(
                suspect.name() + " is suspected",
                () -> peers.stream().anyMatch(peer -> peer.isRunning() && peer.suspects(suspect)));
    }
}
