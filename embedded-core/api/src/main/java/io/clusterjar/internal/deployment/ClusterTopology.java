package io.clusterjar.internal.deployment;

import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.ManagedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A Redis cluster: the nodes divide the slots among themselves and elect their masters. */
public final class ClusterTopology extends DeploymentTopology {
    private static final Duration LINK_TIMEOUT = Duration.ofSeconds(5);

    public ClusterTopology(Deployment deployment) {
        super(deployment);
    }

    public static int slotOf(String key) {
        byte[] bytes = Bytes.utf8(key);
        return Slots.slotOf(bytes, 0, bytes.length);
    }

    public static void checkSlot(int slot) {
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new IllegalArgumentException("slot=" + slot + " is not within 0 to " + (Slots.COUNT - 1));
        }
    }

    @Override
    public boolean isCluster() {
        return true;
    }

    @Override
    public List<Server> mastersForProxies() {
        return deployment.masters();
    }

    @Override
    public String uri() {
        return ConnectionUri.ofNode(
                nodes().stream().filter(Server::isRunning).findFirst().orElse(deployment.node(0)));
    }

    @Override
    public @Nullable Server masterOrNull(String key) {
        return masterOfSlotOrNull(slotOf(key));
    }

    @Override
    public @Nullable Server masterOfSlotOrNull(int slot) {
        checkSlot(slot);
        Server best = null;
        for (Server node : nodes()) {
            if (node.isRunning()
                    && node.managedNode().owns(slot)
                    && (best == null || node.configEpoch() > best.configEpoch())) {
                best = node;
            }
        }
        return best;
    }

    /**
     * Requires a replication offset above 0, because nodes do not list a replica to clients before that. Open slots are
     * allowed: a reopened directory can contain unfinished migrations.
     */
    @Override
    boolean isReady() {
        if (!hasConsistentSlotMap() || !replicated()) {
            return false;
        }
        for (Server node : nodes()) {
            if (!node.isMaster() && node.replicationOffset() <= 0) {
                return false;
            }
        }
        return true;
    }

    /** Also spreads role changes, such as that of a replaced master which a reopened directory has brought back. */
    @Override
    public void propagateTopology() {
        BooleanSupplier agreed = new BooleanSupplier() {
            @Override
            public boolean getAsBoolean() {
                return agreeOnRoles();
            }
        };
        if (!deployment.usesRedisServer() && !deployment.launcher().isReplayable() && !deployment.holds(agreed)) {
            deployment.announce();
            if (deployment.isNetworkHealthy() && !deployment.clock().isFrozen()) {
                deployment.await().until("all nodes agree on roles", agreed);
            }
        }
        super.propagateTopology();
    }

    @Override
    public void renewLinks() {
        if (deployment.usesRedisServer()) {
            return;
        }
        deployment.announce(); // A half-open link is reset when it is used.
        deployment.launcher().runtime().time().settle();
        // A link to a wrong announced address never opens, which the start has reported.
        var _ = deployment.await().atMost(LINK_TIMEOUT).tryUntil(() -> {
            List<Server> running = deployment.runningNodes();
            return running.stream()
                    .allMatch(node -> running.stream()
                            .allMatch(other ->
                                    !node.knows(other.id()) || node.inspector().hasBusLinksWith(other.id())));
        });
    }

    /** Redis does this by itself only when a slot changes its owner. */
    @Override
    public void reattachSubReplicas() {
        boolean reattached = false;
        for (Server replica : deployment.replicas()) {
            Server top = replica.topOfChain();
            if (top.isMaster() && replica.master().orElse(top) != top) {
                var _ = replica.administer("CLUSTER", "REPLICATE", top.id());
                reattached = true;
            }
        }
        if (reattached) {
            deployment.await().fastForward().until("the replicas are in sync with their masters", this::isSettled);
            propagateTopology();
        }
    }

    @Override
    boolean isStable() {
        return deployment.runningNodes().stream()
                        .noneMatch(
                                node -> suspectsRunning(node, node.managedNode().status()))
                && replicated();
    }

    @Override
    public boolean isConsistent() {
        return hasConsistentSlotMap()
                && nodes().stream().noneMatch(node -> node.managedNode().hasOpenSlots())
                && replicated()
                && nodes().stream().noneMatch(this::isFailoverPending);
    }

    /**
     * Returns whether a node that is down or paused still owns slots, and the cluster has yet to detect the failure or
     * to promote a replica. Requires that the running nodes agree on the slot owners.
     */
    private boolean isFailoverPending(Server owner) {
        if (owner.isRunning()) {
            return false;
        }
        List<Server> running = deployment.runningNodes();
        ManagedNode observer = running.getFirst().managedNode();
        boolean ownsSlots = owner.slots().stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .anyMatch(slot ->
                        observer.ownerOf(slot).filter(owner.managedNode()::isAt).isPresent());
        return ownsSlots
                && running.stream()
                        .anyMatch(
                                node -> !node.seesFailed(owner) || node.master().equals(Optional.of(owner)));
    }

    /** Returns true if the running nodes are all OK, suspect no running node and agree on the slot owners. */
    private boolean hasConsistentSlotMap() {
        @Nullable Long firstDigest = null;
        for (Server node : nodes()) {
            if (!node.isRunning()) {
                continue;
            }
            NodeStatus status = node.managedNode().status();
            if (!status.clusterOk() || suspectsRunning(node, status)) {
                return false;
            }
            long digest = node.managedNode().slotMapDigest();
            if (firstDigest != null && firstDigest != digest) {
                return false;
            }
            firstDigest = digest;
        }
        return firstDigest != null;
    }

    /** Returns true if the observer suspects a running node, or knows it under an old address. */
    private boolean suspectsRunning(Server observer, NodeStatus status) {
        for (Server node : nodes()) {
            Address address = node.managedNode().address();
            if (node.isRunning()
                    && (status.suspected().contains(address)
                            || status.failed().contains(address)
                            || !observer.managedNode()
                                    .addressOf(node.managedNode())
                                    .equals(address))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean agreeOnRoles() {
        if (deployment.usesRedisServer()) {
            return true;
        }
        List<NodeInspector> inspectors = new ArrayList<>();
        for (Server node : deployment.runningNodes()) {
            inspectors.add(node.inspector());
        }
        for (NodeInspector observer : inspectors) {
            for (NodeInspector other : inspectors) {
                if (!observer.knowsRoleOf(other)) {
                    return false;
                }
            }
        }
        return true;
    }
}
