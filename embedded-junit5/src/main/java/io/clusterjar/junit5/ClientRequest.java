package io.clusterjar.junit5;

import io.clusterjar.Tls;
import io.clusterjar.integration.MasterSuccessor;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What client is wanted.
 *
 * @param type the parameter's
 * @param cluster whether it talks to a cluster
 * @param addresses where it may begin, as {@code host:port}; the only place of a standalone client is the first
 * @param password empty when none is needed
 * @param master under which name sentinels, which the addresses are, know whom it talks to; empty when there are none
 * @param sentinelPassword that of these sentinels; empty when they want none
 * @param tls what it needs to connect by TLS; null when it has to come without
 * @param successor redirects connections to an unreachable master; null unless the client asks sentinels
 * @param unreachablePorts returns the ports of the nodes that are down, paused or cut off from this client
 */
record ClientRequest(
        Class<?> type,
        boolean cluster,
        List<String> addresses,
        String password,
        String master,
        String sentinelPassword,
        @Nullable Tls tls,
        @Nullable MasterSuccessor successor,
        Supplier<Set<Integer>> unreachablePorts) {
    /** Whether it asks sentinels for its master. */
    boolean asksSentinels() {
        return !master.isEmpty();
    }

    /** Returns false for the user's own certificates, which often name production hosts. Their chain is verified. */
    boolean verifiesHostName() {
        return tls == null || tls.isGenerated();
    }

    String firstHost() {
        return hostOf(addresses.get(0));
    }

    int firstPort() {
        return portOf(addresses.get(0));
    }

    static String hostOf(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    static int portOf(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
