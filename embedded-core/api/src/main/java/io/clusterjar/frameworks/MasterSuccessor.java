package io.clusterjar.frameworks;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.access.Handles;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Redirects the connections of an injected client from an unreachable master to the replica that Sentinel has promoted.
 * A master is unreachable if it is down, paused or cut off from this client.
 *
 * <p>{@code await().masterOf(..)} returns as soon as one sentinel names the new master. A client may have asked another
 * sentinel, or may not have processed the notification yet. Thread-safe.
 */
public final class MasterSuccessor {
    private final EmbeddedSentinel deployment;
    private final String masterName;
    private final @Nullable ClientView view;
    /** The nodes known to belong to this master name. Connections to other nodes are never redirected. */
    private final Set<ClusterNode> members = ConcurrentHashMap.newKeySet();

    /**
     * Creates the mapping for one master name.
     *
     * @param deployment a Sentinel deployment
     * @param view the view of the client, or null if it uses the nodes' own addresses
     */
    public MasterSuccessor(RedisDeployment deployment, String masterName, @Nullable ClientView view) {
        this.deployment = (EmbeddedSentinel) deployment;
        this.masterName = masterName;
        this.view = view;
        deployment.queryAtomically(() -> hasSentinel() && members.addAll(deployment.replicasOf(namedMaster())));
    }

    /** Returns the port of the current master if {@code port} is that of an unreachable one, else {@code port}. */
    public int resolve(int port) {
        for (ClusterNode node : members) {
            if (portOf(node) == port && !isReachable(node)) {
                return deployment.queryAtomically(() -> node.isMaster() && isMasterUp() ? masterPort() : port);
            }
        }
        return port;
    }

    /** Returns true if the newest configuration of the sentinels names a master that the client can reach. */
    public boolean isMasterUp() {
        return deployment.queryAtomically(() -> hasSentinel() && isReachable(namedMaster()));
    }

    private int masterPort() {
        return portOf(namedMaster());
    }

    private int portOf(ServerNode node) {
        return view == null ? node.port() : view.portOf(node);
    }

    private boolean hasSentinel() {
        return deployment.sentinels().stream()
                .anyMatch(sentinel ->
                        sentinel.isRunning() && sentinel.masterNamed(masterName).isPresent());
    }

    private ClusterNode namedMaster() {
        ClusterNode master = deployment.masterNamed(masterName);
        members.add(master);
        return master;
    }

    private boolean isReachable(ClusterNode node) {
        return Handles.server(node).isReachableFrom(view == null ? null : view.name());
    }
}
