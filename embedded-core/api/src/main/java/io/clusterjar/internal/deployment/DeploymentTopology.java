package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterjarException;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.launch.OutsideNodes;
import io.clusterjar.internal.managed.ControlPlane;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour that differs between cluster, Sentinel and standalone deployments. Conditions are evaluated at a
 * safepoint.
 */
public abstract sealed class DeploymentTopology permits ClusterTopology, SentinelTopology, StandaloneTopology {
    final Deployment deployment;

    DeploymentTopology(Deployment deployment) {
        this.deployment = deployment;
    }

    final List<Server> nodes() {
        return deployment.nodes();
    }

    /** Returns true if the nodes run in cluster mode, with slots, epochs and a bus. */
    public boolean isCluster() {
        return false;
    }

    /** Returns the sentinels, if any. */
    public List<Server> sentinels() {
        return List.of();
    }

    /** Returns the servers from which a client discovers the masters. */
    public List<Server> seeds() {
        return sentinels().isEmpty() ? nodes() : sentinels();
    }

    /** Returns the names of the masters that sentinels monitor, if any. */
    public List<String> masterNames() {
        return List.of();
    }

    /** Returns the node that the sentinels report as a master, whether or not it is running. */
    public Server masterNamed(String name) {
        throw new ClusterjarException(deployment.name() + " has no sentinels, and thus no master named " + name);
    }

    /** Returns the first node that started as a master, even if its role has changed since. */
    public Server initialMaster() {
        ControlPlane control = deployment.controlPlane();
        if (control != null && !isCluster()) {
            return deployment.serverRegistry().serverOf(control.initialMaster());
        }
        return nodes().stream()
                .filter(node -> node.managedNode().startRole().isMaster())
                .findFirst()
                .orElseGet(() -> deployment.node(0));
    }

    /** Returns the index of the master of each data node of a new deployment. A master has its own index. */
    public final List<Integer> initialShards() {
        return deployment.launcher().layout().shards();
    }

    /** Returns the master that the sentinels or the primary endpoint lead clients to, if any. */
    public Optional<Server> advertisedMaster() {
        return Optional.empty();
    }

    /** Returns the backends for a proxy, one per shard. */
    public abstract List<Server> mastersForProxies();

    /** Returns the URI that configures a client. */
    public abstract String uri();

    /** Returns the running master of a key, or of a master name with Sentinel. Called at a safepoint. */
    public abstract @Nullable Server masterOrNull(String key);

    /** Returns the running master of a slot. Called at a safepoint. */
    public abstract @Nullable Server masterOfSlotOrNull(int slot);

    /** Throws if {@link #masterOrNull} would have to guess between independent masters. */
    public void requireKeyIdentifiesMaster() {}

    /** Works like {@link #masterOrNull}, but throws if it would have to guess. */
    public @Nullable Server onlyMasterOrNull(String key) {
        return masterOrNull(key);
    }

    /** Works like {@link #masterOfSlotOrNull}, but throws if it would have to guess. */
    public @Nullable Server onlyMasterOfSlotOrNull(int slot) {
        return masterOfSlotOrNull(slot);
    }

    /** Returns true if all running servers agree on the masters and the replicas are in sync. */
    public abstract boolean isConsistent();

    /** Returns true if nothing is about to change, even if a master refuses writes for a lasting cause. */
    public final boolean isSettled() {
        return isConsistent() && new Convergence(deployment).findChange().isEmpty();
    }

    /** Returns true if nothing is about to change, and the masters accept writes. */
    public final boolean converged() {
        return isSettled() && new Convergence(deployment).findRefusal().isEmpty();
    }

    /** Returns true if every running node knows the role of every running node. Real servers are not checked. */
    public boolean agreeOnRoles() {
        return true;
    }

    /** Returns true if a replica follows a former master, and only a sentinel's late correction will change that. */
    public boolean hasMissedFailover(Server node) {
        return false;
    }

    /** Makes a healed deployment settle quickly, and advances the clock for that. Returns false on timeout. */
    public boolean tryConverge() {
        return deployment.await().fastForward().tryUntil(this::isSettled);
    }

    /** Returns true if the whole configured topology is available to clients. */
    abstract boolean isReady();

    /** Returns true if a deployment that started incomplete has stabilised. */
    boolean isStable() {
        return replicated();
    }

    public boolean runningAndReplicated() {
        for (Server node : nodes()) {
            if (node.isRunning()) {
                return replicated() && OutsideNodes.areReplicasCaughtUp(deployment.launcher());
            }
        }
        return false;
    }

    /** Replaces the half-open links between healed nodes, which would lose the next published message. */
    public void renewLinks() {}

    /** Attaches the replicas of demoted masters to their shard's master. Requires a converged deployment. */
    public void reattachSubReplicas() {}

    /** Makes every node list all synchronised replicas. Earlier gossip may predate their synchronisation. */
    public void propagateTopology() {
        BooleanSupplier listed = new BooleanSupplier() {
            @Override
            public boolean getAsBoolean() {
                for (Server node : deployment.runningNodes()) {
                    if (!node.managedNode().dataNode().listsAllReplicas()) {
                        return false;
                    }
                }
                return true;
            }
        };
        if (!deployment.holds(listed)) {
            deployment.announce();
            if (deployment.isNetworkHealthy()) { // a partitioned node would receive the update later
                deployment.await().until("every node lists every replica", listed);
            }
        }
    }

    /** Returns true if at least one node is running and all running nodes report {@code cluster_state:ok}. */
    public boolean clusterOk() {
        List<Server> running = deployment.runningNodes();
        for (Server node : running) {
            if (!node.isClusterOk()) {
                return false;
            }
        }
        return !running.isEmpty();
    }

    /** Returns true if no node is loading and every running replica of a running master has caught up with it. */
    boolean replicated() {
        for (Server node : nodes()) {
            if (node.isRunning() && node.managedNode().isLoading()) {
                return false;
            }
            if (!node.isRunning() || node.isMaster()) {
                continue;
            }
            Optional<Server> master = node.master();
            if (master.isPresent() && master.get().isRunning()) {
                boolean caughtUp =
                        node.isLinkedTo(master.get()) && node.replicationOffset() == offsetFor(node, master.get());
                if (!caughtUp) {
                    return false;
                }
            }
        }
        return true;
    }

    private static long offsetFor(Server replica, Server master) {
        ManagedNode node = master.managedNode();
        return node.kind() == NodeDefinition.Kind.REDIS
                ? node.redisNode().inspector().offsetFor(replica.name())
                : master.replicationOffset();
    }
}
