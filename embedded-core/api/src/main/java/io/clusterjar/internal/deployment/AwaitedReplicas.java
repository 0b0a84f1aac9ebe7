package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.Set;

/**
 * The part of convergence that concerns {@code min-replicas-to-write}. A replica can be in sync before its master
 * counts it as good, because its acknowledgements wait for their own retransmission. Used at a safepoint.
 */
final class AwaitedReplicas {
    /** The faults that neither delay acknowledgements nor end a convergence later. */
    private static final Set<Kind> HARMLESS = Set.of(Kind.CRASH, Kind.PAUSE, Kind.TCP_RETRIES, Kind.SPEED, Kind.FREEZE);

    private AwaitedReplicas() {}

    /**
     * Returns true if a master lacks recent acknowledgements from the replicas that it requires, and waiting will bring
     * them. Requires that all replicas are in sync.
     */
    static boolean exist(Deployment deployment) {
        for (Server node : deployment.runningNodes()) {
            if (lacksAcknowledgements(node)) {
                return recoversByItself(deployment);
            }
        }
        return false;
    }

    private static boolean lacksAcknowledgements(Server node) {
        GoodReplicas replicas = node.goodReplicas();
        if (replicas.recent() >= replicas.required() || isStalled(node)) {
            return false;
        }
        long acknowledging = node.deployment().replicasOf(node).stream()
                .filter(replica -> !isStalled(replica))
                .count();
        return acknowledging >= replicas.required();
    }

    private static boolean isStalled(Server node) {
        return node.managedNode().dataNode() instanceof RedisNode embedded
                && embedded.view().isStalled();
    }

    /** A fault in any shard counts, because the nodes would detect it during the wait and never converge again. */
    private static boolean recoversByItself(Deployment deployment) {
        return deployment.launcher().runtime().time().keepsUpWithWaits()
                && deployment.faultRegistry().active().stream().allMatch(fault -> isHarmless(fault, deployment));
    }

    private static boolean isHarmless(FaultRegistry.Entry fault, Deployment deployment) {
        Links links = fault.links();
        if (links == null) {
            return HARMLESS.contains(fault.value().kind());
        } else if (fault.target() == Target.REQUESTS) {
            return deployment.topology().sentinels().isEmpty(); // their requests are intercepted too
        }
        boolean affectsOnlyClients =
                !includesServer(links.from(), deployment) || !includesServer(links.to(), deployment);
        return affectsOnlyClients && deployment.managedMaster() == null; // a health check is a client
    }

    private static boolean includesServer(Endpoints side, Deployment deployment) {
        return deployment.servers().stream().anyMatch(server -> side.containsServer(server.name()));
    }
}
