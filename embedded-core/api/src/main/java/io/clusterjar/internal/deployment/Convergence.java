package io.clusterjar.internal.deployment;

import io.clusterjar.NodeEngine;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.managed.ControlPlane;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The causes that keep a {@linkplain DeploymentTopology#isConsistent consistent} deployment from being converged. They
 * are read from the servers and their links, whichever fault has led to them. An instance is valid for one safepoint.
 */
final class Convergence {
    private final Deployment deployment;
    private final List<Server> running;

    Convergence(Deployment deployment) {
        this.deployment = deployment;
        running = deployment.runningNodes();
    }

    /** Returns why the deployment has not converged. */
    String explain() {
        if (deployment.topology().isConsistent()) {
            return findChange().or(this::findRefusal).orElse("it has converged only after the timeout");
        }
        return findPendingFailure()
                .orElseGet(() -> "a master is missing or disputed, a running node is suspected, a slot is migrating, or"
                        + " a replica is not in sync"
                        + findRefusal().map(refusal -> ". Also, " + refusal).orElse(""));
    }

    // ---- changes

    /** Returns what is about to change, if anything is. */
    Optional<String> findChange() {
        return findPendingFailure()
                .or(() -> find(
                        node -> holds(node, redis -> redis.inspector().isInManualFailover()),
                        "takes part in a manual failover"))
                .or(() -> find(
                        this::awaitsAcknowledgements,
                        "has its replicas in sync, but min-replicas-to-write needs their ACKs. After a black hole,"
                                + " those wait for a retransmission, which fastForward skips"));
    }

    private Optional<String> findPendingFailure() {
        ControlPlane control = deployment.controlPlane();
        if (control != null && control.isFailoverPending()) {
            return Optional.of("a managed failover is in progress, or is due because "
                    + control.master().name() + " is down or cut off");
        }
        Stream<Heartbeat> ofSentinels = deployment.topology().sentinels().stream()
                .filter(Server::isRunning)
                .flatMap(sentinel -> sentinel.sentinel().heartbeats().stream());
        return Stream.concat(ofSentinels, running.stream().flatMap(this::heartbeatsOf))
                .flatMap(heartbeat -> heartbeat.findProblem().stream())
                .findFirst();
    }

    private Stream<Heartbeat> heartbeatsOf(Server node) {
        long replicationTimeoutMs = node.managedNode().config().number(ConfigKey.REPL_TIMEOUT) * 1000;
        Stream<Heartbeat> replication = node.master().filter(Server::isRunning).stream()
                .map(master -> new Heartbeat(node, master, StreamPlane.REPLICATION, replicationTimeoutMs, 0));
        if (!deployment.topology().isCluster()) {
            return replication;
        }
        long nodeTimeoutMs = node.managedNode().config().number(ConfigKey.CLUSTER_NODE_TIMEOUT);
        Stream<Heartbeat> bus = running.stream()
                .filter(peer -> peer != node)
                .map(peer -> new Heartbeat(node, peer, StreamPlane.BUS, nodeTimeoutMs, silenceMs(node, peer)));
        return Stream.concat(bus, replication);
    }

    /** The pings of real servers are not read. */
    private static long silenceMs(Server observer, Server peer) {
        return observer.managedNode().dataNode() instanceof RedisNode embedded
                ? embedded.inspector().silenceMsOf(peer.id())
                : 0;
    }

    /** Returns true if a master has the replicas that it requires, but lacks recent acknowledgements from them. */
    boolean awaitsAcknowledgements() {
        return running.stream().anyMatch(this::awaitsAcknowledgements);
    }

    private boolean awaitsAcknowledgements(Server node) {
        GoodReplicas replicas = node.goodReplicas();
        return replicas.recent() < replicas.required()
                && !isStalled(node)
                && countAcknowledging(node) >= replicas.required();
    }

    // ---- refusals

    /** Returns why a master does not accept writes, or will soon stop accepting them. */
    Optional<String> findRefusal() {
        return running.stream()
                .filter(node -> node.isMaster()
                        && !(deployment.topology().isCluster() && node.slots().isEmpty()))
                .flatMap(master -> refusalOf(master).map(cause -> master.name() + " " + cause).stream())
                .findFirst();
    }

    private Optional<String> refusalOf(Server master) {
        if (isStalled(master)) {
            return Optional.of("is blocked by a script or has paused its cron");
        } else if (holds(master, redis -> redis.view().hasPausedWrites())) {
            return Optional.of("has paused its writes, as after CLIENT PAUSE");
        } else if (holds(master, redis -> redis.view().hasDiskError())) {
            return Optional.of("refuses writes with MISCONF until it can write to its disk again");
        }
        int required = master.goodReplicas().required();
        long available = required == 0 ? 0 : countAcknowledging(master);
        return available >= required
                ? Optional.empty()
                : Optional.of("has " + available + " of the " + required + " replicas that min-replicas-to-write"
                        + " requires, which means NOREPLICAS. Restart or add a replica, or wait for the master to"
                        + " change instead");
    }

    /** Returns the number of replicas that keep sending acknowledgements. */
    private long countAcknowledging(Server master) {
        long own = deployment.replicasOf(master).stream()
                .filter(replica -> !isStalled(replica))
                .count();
        if (master.managedNode().dataNode() instanceof RedisNode embedded) {
            return own + embedded.inspector().externalReplicas(0);
        }
        // External servers can have replicas that the deployment does not list.
        return deployment.engine() == NodeEngine.EXTERNAL
                ? Math.max(own, master.goodReplicas().good())
                : own;
    }

    private Optional<String> find(Predicate<Server> condition, String cause) {
        return running.stream().filter(condition).findFirst().map(node -> node.name() + " " + cause);
    }

    private static boolean isStalled(Server node) {
        return holds(node, redis -> redis.view().isStalled());
    }

    private static boolean holds(Server node, Predicate<RedisNode> condition) {
        return node.managedNode().dataNode() instanceof RedisNode embedded && condition.test(embedded);
    }
}
