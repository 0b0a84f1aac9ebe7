package io.clusterjar.simulation;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.disk.FaultyDisk;

/** Decides which invariant an exception of a run violates. */
final class Violations {
    private Violations() {}

    static InvariantViolation of(String source, Throwable failure, Workload workload) {
        if (source.equals(VirtualTimeRuntime.BACKGROUND_SOURCE)) {
            return new InvariantViolation("simulation-works", source + " failed: " + failure, failure);
        } else if (failure instanceof InvariantViolation violated) {
            return violated;
        } else if (!(workload instanceof AppWorkload) && EvidenceCollector.isOfRealSocket(failure)) {
            return new InvariantViolation(
                    "clients-are-simulated", EvidenceCollector.CLIENT_ADVICE + " The failure was " + failure, failure);
        }
        return new InvariantViolation(SeedRun.WORKLOAD, String.valueOf(failure), failure);
    }

    /** Like Redis, a node exits if it cannot write nodes.conf, and a replica if it cannot write its AOF. */
    static boolean isCausedByDiskFault(RedisDeployment deployment, String node, Throwable failure) {
        return failure instanceof FaultyDisk.InjectedDiskException
                || deployment.nodes().stream()
                        .anyMatch(it -> it.name().equals(node)
                                && Handles.server(it).managedNode().disk().explains(failure));
    }

    static InvariantViolation ofCrash(String node, Throwable failure) {
        return new InvariantViolation("node-lives", node + " crashed unexpectedly: " + failure, failure);
    }
}
