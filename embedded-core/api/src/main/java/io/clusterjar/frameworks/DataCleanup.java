package io.clusterjar.frameworks;

import io.clusterjar.Await;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.node.NodeData;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.managed.ControlPlane;
import java.util.ArrayList;
import java.util.List;

/** Cleans up between tests without a reset, so that roles, parameters and Search indexes are kept. */
public final class DataCleanup {
    private DataCleanup() {}

    /** Heals all faults, restores the clocks and the initial data, and discards what the last test has recorded. */
    public static void healAndFlush(RedisDeployment handle) {
        Deployment deployment = Handles.deployment(handle);
        Launcher launcher = deployment.launcher();
        if (deployment.engine() == NodeEngine.EXTERNAL) {
            deployment.reset(); // Removes external data only if that is allowed.
            return;
        }
        launcher.runtime().time().cancelCalls("its test has ended");
        deployment.atSafepoint(launcher::restoreClocks); // To the nodes, healing a skew would be another jump.
        handle.healAll();
        Await await = handle.await().fastForward();
        await.until("all sleeping nodes to resume", () -> handle.faults().isEmpty());
        deployment.atSafepoint(
                () -> deployment.embeddedNodes().forEach(node -> node.data().endClientPause()));
        if (!deployment.topology().tryConverge()) { // For example, a cluster node has lost its configuration.
            reset(deployment, new SavedIndexes(handle));
            return;
        }
        await.until(
                "all sentinels to leave TILT mode",
                () -> deployment.topology().sentinels().stream()
                        .noneMatch(server -> server.sentinel().isTilted()));
        ControlPlane control = deployment.controlPlane();
        if (control != null) {
            deployment.atSafepoint(control::onCleanup); // Disconnects the clients of former masters.
        }
        SavedIndexes indexes = new SavedIndexes(handle); // FLUSHALL drops them.
        try {
            deployment.topology().reattachSubReplicas();
            deployment.atSafepoint(launcher::restoreClocks); // The waits have advanced the clock.
            replaceAndReplicate(handle, indexes);
            deployment.atSafepoint(() -> {
                launcher.requests().recordingSwitch().clear();
                deployment.chaos().clear();
                deployment.embeddedNodes().forEach(node -> node.inspector().forgetElections());
                launcher.clearTimeline("emptied");
            });
        } catch (RedisErrorException _) {
            reset(deployment, indexes); // FLUSHALL is renamed, or the nodes reject writes.
        }
    }

    private static void reset(Deployment deployment, SavedIndexes indexes) {
        deployment.reset();
        indexes.restoreAfterReset();
    }

    /** Holds the blocked clients of replicas until those have the new data. */
    private static void replaceAndReplicate(RedisDeployment handle, SavedIndexes indexes) {
        Deployment deployment = Handles.deployment(handle);
        List<Runnable> releases = new ArrayList<>();
        try {
            boolean hasData = deployment.usesRedisServer()
                    ? replaceData(deployment, indexes)
                    : deployment.callAtSafepoint(() -> {
                        boolean restored = replaceDataAtomically(deployment, indexes);
                        deployment.masters().forEach(master -> holdReplicas(master, dataOf(master), releases));
                        return restored;
                    });
            if (hasData || !indexes.isEmpty() || !releases.isEmpty()) {
                handle.await().replicated();
            }
        } finally {
            if (!releases.isEmpty()) {
                deployment.atSafepoint(() -> releases.forEach(Runnable::run));
            }
        }
    }

    /** Runs at the safepoint that has replaced the data, because the application can write as soon as that ends. */
    private static void holdReplicas(Server source, NodeData master, List<Runnable> releases) {
        for (Server replica : source.deployment().replicasOf(source)) {
            if (dataOf(replica).hasBlockedClients()) {
                releases.add(dataOf(replica).holdUntilReplicated(master));
            }
            holdReplicas(replica, master, releases);
        }
    }

    private static NodeData dataOf(Server node) {
        return node.managedNode().redisNode().data();
    }

    private static void release(NodeData data) {
        data.onDataReset();
        data.setBlockedClientsHeld(false);
    }

    /** Hides the empty state from blocked clients. {@code XREADGROUP} would fail, although its group is restored. */
    private static boolean replaceDataAtomically(Deployment deployment, SavedIndexes indexes) {
        List<NodeData> masters =
                deployment.masters().stream().map(DataCleanup::dataOf).toList();
        masters.forEach(data -> data.setBlockedClientsHeld(true));
        try {
            return replaceData(deployment, indexes);
        } finally {
            masters.forEach(DataCleanup::release);
        }
    }

    /** Returns true if there is initial data. */
    private static boolean replaceData(Deployment deployment, SavedIndexes indexes) {
        deployment.masters().forEach(master -> master.execute("FLUSHALL"));
        indexes.restoreAfterFlush();
        Launcher launcher = deployment.launcher();
        return InternalCalls.call(() -> launcher.data().restore(launcher));
    }
}
