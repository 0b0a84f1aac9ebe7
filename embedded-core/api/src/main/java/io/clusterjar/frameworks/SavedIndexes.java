package io.clusterjar.frameworks;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ModuleDefinitions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A copy of the Search indexes, aliases, synonyms and dictionaries of a deployment, without documents. Frameworks
 * create these only once, so the cleanups between tests put them back. Empty for external servers.
 */
public final class SavedIndexes {
    private final RedisDeployment handle;
    private final Deployment deployment;
    private final Map<Server, ModuleDefinitions> byMaster = new LinkedHashMap<>();

    /** Copies the definitions of the running masters. */
    public SavedIndexes(RedisDeployment handle) {
        this.handle = handle;
        deployment = Handles.deployment(handle);
        if (deployment.engine() != NodeEngine.EXTERNAL
                && deployment
                        .launcher()
                        .nodes()
                        .getFirst()
                        .definition()
                        .config()
                        .hasModules()) {
            deployment.atSafepoint(() ->
                    masters().forEach(node -> byMaster.put(node, new ModuleDefinitions(node.managedNode()))));
            byMaster.values().removeIf(ModuleDefinitions::isEmpty);
        }
    }

    boolean isEmpty() {
        return byMaster.isEmpty();
    }

    /** Gives each master its own definitions again. */
    void restoreAfterFlush() {
        if (!byMaster.isEmpty()) {
            deployment.atSafepoint(() -> byMaster.forEach(this::restore));
        }
    }

    /** Gives every master all definitions, because a reset can change the roles, and waits for the replicas. */
    public void restoreAfterReset() {
        if (!byMaster.isEmpty()) {
            deployment.atSafepoint(() ->
                    masters().forEach(master -> byMaster.values().forEach(saved -> restore(master, saved))));
            handle.await().replicated();
        }
    }

    private void restore(Server master, ModuleDefinitions saved) {
        saved.restore(deployment.launcher(), master.managedNode());
    }

    private List<Server> masters() {
        return deployment.nodes().stream()
                .filter(node -> node.isRunning() && node.isMaster())
                .toList();
    }
}
