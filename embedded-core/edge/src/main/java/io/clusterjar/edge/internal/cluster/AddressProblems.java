package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds announced addresses that nodes or clients cannot reach. */
final class AddressProblems {
    private AddressProblems() {}

    /** Returns the first problem, or null. */
    static @Nullable Reason find(Observation seen, Map<Address, Server> local, NodeAccess access) {
        List<Address> machines = seen.machines().stream().map(Peer::address).toList();
        if (machines.stream().allMatch(Hosts::isLoopback)) {
            return null;
        }
        List<NodeReport> own = seen.reports().stream()
                .filter(node -> local.containsKey(node.address()))
                .toList();
        for (NodeReport node : seen.reports()) {
            Address announced = node.self().address();
            if (!announced.host().equals(node.address().host())
                    && own.stream().anyMatch(each -> !Observation.isLinked(each.entry(node.id())))
                    && !answersAt(announced, node, access)) {
                return ReasonCode.MISCONFIGURED.because("the machine at " + Hosts.asAnnounced(node.address())
                        + " announces " + Hosts.asAnnounced(announced) + ", where this machine cannot reach it."
                        + " Correct its cluster-announce-ip, its bind, or its own address in its peers or hosts file");
            }
        }
        for (NodeReport node : own) {
            Address target = loopbackTarget(local.get(node.address()));
            if (target != null && OwnAddress.hasOtherHost(machines)) {
                return ReasonCode.MISCONFIGURED.because(node.address().toBracketedString() + " redirects clients to "
                        + target.toBracketedString() + ", which they cannot reach from other hosts. Correct"
                        + " cluster-announce-ip and cluster-announce-hostname, and upgrade all machines");
            }
        }
        return null;
    }

    private static boolean answersAt(Address address, NodeReport node, NodeAccess access) {
        try {
            return TwinSearch.read(access, address).id().equals(node.id());
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Reads {@code CLUSTER SLOTS}, because the node table does not show which endpoints the clients get. */
    private static @Nullable Address loopbackTarget(@Nullable Server node) {
        try {
            if (node != null && node.administer("CLUSTER", "SLOTS") instanceof List<?> ranges) {
                for (Object range : ranges) {
                    for (Object field : (List<?>) range) {
                        if (field instanceof List<?> copy && copy.get(0) instanceof String host) {
                            Address target = new Address(host, ((Number) copy.get(1)).intValue());
                            if (Hosts.isLoopback(target)) {
                                return target;
                            }
                        }
                    }
                }
            }
            return null;
        } catch (IllegalStateException stoppedOrBusy) {
            return null; // health reports that node
        }
    }
}
