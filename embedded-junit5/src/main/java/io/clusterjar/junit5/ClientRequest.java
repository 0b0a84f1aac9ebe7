package io.clusterjar.junit5;

import io.clusterjar.ClusterClock;
import io.clusterjar.RedisDeployment;
import io.clusterjar.Tls;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.MasterSuccessor;
import io.clusterjar.frameworks.SeedAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a client to create.
 *
 * @param deployment the deployment to connect to
 * @param type the parameter type
 * @param cluster whether it is a cluster client
 * @param addresses the seed addresses; a standalone client uses the first
 * @param login the credentials for the Redis nodes
 * @param master the Sentinel master name, or empty; if set, the addresses are sentinels
 * @param sentinelLogin the credentials for the sentinels
 * @param tls the certificates, or null for plain connections
 * @param successor redirects connections from an unreachable master; null without Sentinel
 * @param unreachablePorts returns the ports of the nodes that are down, paused or cut off from this client
 * @param clock the clock of the client's timeouts, or null for real time
 */
record ClientRequest(
        RedisDeployment deployment,
        Class<?> type,
        boolean cluster,
        List<SeedAddress> addresses,
        ClientCredentials login,
        String master,
        ClientCredentials sentinelLogin,
        @Nullable Tls tls,
        @Nullable MasterSuccessor successor,
        Supplier<Set<Integer>> unreachablePorts,
        @Nullable ClusterClock clock) {
    boolean usesSentinel() {
        return !master.isEmpty();
    }

    /** Returns false for the user's own certificates, which often name production hosts. Their chain is verified. */
    boolean verifiesHostName() {
        return tls == null || tls.isGenerated();
    }
}
