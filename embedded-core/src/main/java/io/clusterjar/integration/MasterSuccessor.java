package io.clusterjar.integration;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.NodeState;
import io.clusterjar.ServerNode;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

/**
 * Redirects the connections of an injected client from a crashed master to the replica that Sentinel has promoted.
 *
 * <p>{@code await().masterOf(..)} returns as soon as one sentinel names the new master. A client may have asked another
 * sentinel, or may not have processed the notification yet. Thread-safe.
 */
public final class MasterSuccessor {
    private final EmbeddedSentinel deployment;
    private final String masterName;
    private final ToIntFunction<ServerNode> portOf;
    /** The nodes known to belong to this master name. Connections to other nodes are never redirected. */
    private final Set<ClusterNode> members = ConcurrentHashMap.newKeySet();

    /**
     * Creates the mapping for one master name.
     *
     * @param portOf the port at which the client reaches a node
     */
    public MasterSuccessor(EmbeddedSentinel deployment, String masterName, ToIntFunction<ServerNode> portOf) {
        this.deployment = deployment;
        this.masterName = masterName;
        this.portOf = portOf;
        deployment.atOneMoment(() -> hasSentinel() && members.addAll(deployment.replicasOf(namedMaster())));
    }

    /** Returns the port of the running master if {@code port} is that of a crashed master, else {@code port}. */
    public int resolve(int port) {
        for (ClusterNode node : members) {
            if (node.state() == NodeState.DOWN && portOf.applyAsInt(node) == port) {
                return deployment.atOneMoment(() -> node.isMaster() && isMasterUp() ? masterPort() : port);
            }
        }
        return port;
    }

    /** Returns true if the newest configuration of the sentinels names a master that is not down. */
    public boolean isMasterUp() {
        return deployment.atOneMoment(() -> hasSentinel() && namedMaster().state() != NodeState.DOWN);
    }

    private int masterPort() {
        return portOf.applyAsInt(namedMaster());
    }

    private boolean hasSentinel() {
        return deployment.sentinels().stream()
                .anyMatch(sentinel ->
                        sentinel.isRunning() && sentinel.masterOf(masterName).isPresent());
    }

    private ClusterNode namedMaster() {
        ClusterNode master = deployment.masterOf(masterName);
        members.add(master);
        return master;
    }
}
