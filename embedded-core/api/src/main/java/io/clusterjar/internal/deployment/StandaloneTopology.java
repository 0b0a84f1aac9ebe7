package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterjarException;
import io.clusterjar.internal.launch.StandaloneLayout;
import io.clusterjar.internal.managed.ControlPlane;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Independent masters with their replicas. Only a control plane, if there is one, promotes a replica. */
public final class StandaloneTopology extends DeploymentTopology {
    private final StandaloneLayout shape;

    public StandaloneTopology(Deployment deployment, StandaloneLayout shape) {
        super(deployment);
        this.shape = shape;
    }

    @Override
    public List<Server> mastersForProxies() {
        return nodes().stream()
                .filter(node -> node.managedNode().startRole().isMaster())
                .toList();
    }

    @Override
    public Optional<Server> advertisedMaster() {
        return deployment.stableEndpoints().stream()
                .filter(endpoint -> endpoint.name().equals(ControlPlane.PRIMARY))
                .flatMap(endpoint -> deployment.queryEvenIfClosed(endpoint.floating()::targets).stream())
                .flatMap(address -> deployment.serverRegistry().nodeAt(address).stream())
                .findFirst();
    }

    @Override
    public String uri() {
        return ConnectionUri.ofNode(initialMaster());
    }

    @Override
    public @Nullable Server masterOrNull(String key) {
        Server master = deployment.managedMaster();
        if (master != null) { // an isolated old master still reports its role
            return master.isRunning() && master.isMaster() ? master : null;
        }
        return deployment.runningNodes().stream()
                .filter(Server::isMaster)
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable Server masterOfSlotOrNull(int slot) {
        return masterOrNull("");
    }

    @Override
    public void requireKeyIdentifiesMaster() {
        if (shape.masters() > 1) {
            throw ambiguity("the deployment has " + shape.masters() + " independent masters");
        }
    }

    @Override
    public @Nullable Server onlyMasterOrNull(String key) {
        requireKeyIdentifiesMaster();
        List<String> masters = deployment.runningNodes().stream()
                .filter(Server::isMaster)
                .map(Server::name)
                .toList();
        if (masters.size() > 1 && deployment.managedMaster() == null) {
            throw ambiguity(masters + " are masters");
        }
        return masterOrNull(key);
    }

    @Override
    public @Nullable Server onlyMasterOfSlotOrNull(int slot) {
        return onlyMasterOrNull("");
    }

    private static ClusterjarException ambiguity(String cause) {
        return new ClusterjarException(
                "The master of a key or slot is ambiguous: " + cause + ". Select a node by its name");
    }

    @Override
    boolean isReady() {
        return replicated();
    }

    @Override
    public boolean isConsistent() {
        return masterOrNull("") != null
                && everyGroupHasRunningNode()
                && followManagedMaster()
                && nodes().stream().noneMatch(StandaloneTopology::isOrphanedReplica)
                && replicated();
    }

    /** Returns false while a managed failover has yet to reconfigure a running node. */
    private boolean followManagedMaster() {
        Server master = deployment.managedMaster();
        return master == null
                || deployment.runningNodes().stream().allMatch(node -> node == master || node.isLinkedTo(master));
    }

    /** A group consists of an initial master and its initial replicas. */
    private boolean everyGroupHasRunningNode() {
        long groups = deployment.runningNodes().stream()
                .mapToInt(node -> shape.groupOf(node.managedNode().index()))
                .distinct()
                .count();
        return groups == shape.masters();
    }

    private static boolean isOrphanedReplica(Server node) {
        return node.isRunning()
                && !node.isMaster()
                && node.master().filter(master -> !master.isRunning()).isPresent();
    }
}
