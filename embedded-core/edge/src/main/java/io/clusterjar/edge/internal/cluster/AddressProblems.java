package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds announced addresses that nodes or clients cannot reach. Used by one thread at a time. */
final class AddressProblems {
    /** The time that a change of address may take. It exceeds the 30 seconds for which the JDK caches a name. */
    private static final long CHANGE_LIMIT_MS = 45_000;

    private static final Reason UNKNOWN_ADDRESS = ReasonCode.ADDRESS_UNAVAILABLE.because(
            "this machine has not found the address at which the others reach it, so its redirects would lead to"
                    + " loopback. If this lasts, correct its address in DNS or in the peers");

    private final OwnAddress address;
    private final List<Server> nodes;
    private final NodeAccess access;
    private boolean hasSeenOtherHost;
    /** The time from which every round has had a problem. */
    private @Nullable Long wrongSinceMs;

    AddressProblems(OwnAddress address, List<Server> nodes, NodeAccess access) {
        this.address = address;
        this.nodes = nodes;
        this.access = access;
    }

    /** Returns why the site cannot work with its addresses, or null. Also lets the machine join an existing site. */
    @Nullable
    Reason check(Observation seen, Map<Address, Server> local) {
        if (!address.isOwnDeployment()) {
            return null;
        } else if (seen.isFounded()) {
            address.onFounded();
        }
        List<Address> machines = seen.machines().stream().map(Peer::address).toList();
        hasSeenOtherHost = OwnAddress.hasOtherHost(machines);
        if (address.obstacle() != null) {
            return address.obstacle();
        }
        Reason problem = machines.stream().allMatch(Hosts::isLoopbackOrWildcard) ? null : findUnreachable(seen, local);
        if (problem == null && !local.isEmpty() && wrongSinceMs != null && redirects() == null) {
            wrongSinceMs = null;
        }
        return problem == null ? null : excuse(problem);
    }

    /** Returns why clients on other hosts cannot follow the redirects of this machine, or null. */
    @Nullable
    Reason redirects() {
        if (!address.hasRemotePeer() && !hasSeenOtherHost) {
            return null;
        } else if (address.isUnknown() && address.isMember() && nodes.size() > 1) {
            return UNKNOWN_ADDRESS;
        }
        for (Server node : nodes) {
            Address target = loopbackTarget(node);
            if (target != null) {
                return excuse(ReasonCode.MISCONFIGURED.because(node.name() + " redirects clients to "
                        + target.toBracketedString() + ", which they cannot reach from other hosts. Correct"
                        + " cluster-announce-ip and cluster-announce-hostname"));
            }
        }
        return null;
    }

    /** Reports a wrong address in an existing site as {@code SETTLING} for as long as a change can explain it. */
    Reason excuse(Reason problem) {
        if (problem.code() != ReasonCode.MISCONFIGURED || !address.isMember()) {
            return problem;
        }
        long sinceMs = Objects.requireNonNullElse(wrongSinceMs, access.nowMs());
        wrongSinceMs = sinceMs;
        return access.nowMs() - sinceMs < CHANGE_LIMIT_MS
                ? ReasonCode.SETTLING.because("an address may be changing. If this lasts: " + problem.text())
                : problem;
    }

    private @Nullable Reason findUnreachable(Observation seen, Map<Address, Server> local) {
        List<NodeReport> own = seen.reports().stream()
                .filter(node -> local.containsKey(node.address()))
                .toList();
        for (NodeReport node : seen.reports()) {
            Address announced = node.self().address();
            if (!announced.host().equals(node.address().host())
                    && own.stream().anyMatch(each -> !Observation.isLinked(each.entry(node.id())))
                    && !answersAt(announced, node)) {
                return ReasonCode.MISCONFIGURED.because("the machine at " + Hosts.asAnnounced(node.address())
                        + " announces " + Hosts.asAnnounced(announced) + ", where this machine cannot reach it."
                        + " Correct its cluster-announce-ip, its bind, or its own address in its peers or hosts file");
            }
        }
        return null;
    }

    private boolean answersAt(Address announced, NodeReport node) {
        try {
            return TwinSearch.read(access, announced).id().equals(node.id());
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Reads {@code CLUSTER SLOTS}, because the node table does not show which endpoints the clients get. */
    private static @Nullable Address loopbackTarget(Server node) {
        try {
            if (node.isRunning() && node.administer("CLUSTER", "SLOTS") instanceof List<?> ranges) {
                for (Object range : ranges) {
                    for (Object field : (List<?>) range) {
                        if (field instanceof List<?> copy && copy.get(0) instanceof String host) {
                            Address target = new Address(host, ((Number) copy.get(1)).intValue());
                            if (Hosts.isLoopbackOrWildcard(target)) {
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
