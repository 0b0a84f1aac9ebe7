package io.clusterjar.frameworks;

import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ModuleDefinitions;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import io.clusterjar.Await;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.managed.ControlPlane;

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
        await.converged();
        await.until("all sentinels to leave TILT mode", () -> deployment.topology().sentinels().stream()
                .noneMatch(server -> server.sentinel().isTilted()));
        ControlPlane control = deployment.controlPlane();
        if (control != null) {
            deployment.atSafepoint(control::onCleanup); // Disconnects the clients of former masters.
        }
        Map<Server, ModuleDefinitions> definitions = definitions(deployment); // FLUSHALL drops them.
        try {
            handle.masters().forEach(master -> master.execute("FLUSHALL"));
            boolean hasDefinitions = restore(deployment, definitions);
            deployment.atSafepoint(launcher::restoreClocks); // The waits have advanced the clock.
            if (InternalCalls.call(() -> launcher.data().restore(launcher)) || hasDefinitions) {
                handle.await().replicated();
            }
            deployment.atSafepoint(() -> {
                launcher.requests().recordingSwitch().clear();
                deployment.chaos().clear();
                launcher.clearTimeline("emptied");
            });
        } catch (RedisErrorException e) {
            deployment.reset(); // FLUSHALL is renamed, or the nodes reject writes.
            restoreAfterReset(handle, definitions.values());
        }
    }

    private static Map<Server, ModuleDefinitions> definitions(Deployment deployment) {
        Map<Server, ModuleDefinitions> byMaster = new LinkedHashMap<>();
        deployment.atSafepoint(
                () -> masters(deployment).forEach(node -> byMaster.put(node, new ModuleDefinitions(node.managedNode()))));
        byMaster.values().removeIf(ModuleDefinitions::isEmpty);
        return byMaster;
    }

    private static boolean restore(Deployment deployment, Map<Server, ModuleDefinitions> byMaster) {
        deployment.atSafepoint(() ->
                byMaster.forEach((master, saved) -> saved.restore(deployment.launcher(), master.managedNode())));
        return !byMaster.isEmpty();
    }

    /** Gives every master all definitions, because a reset can change the roles. */
    private static void restoreAfterReset(RedisDeployment handle, Collection<ModuleDefinitions> definitions) {
        if (definitions.isEmpty()) {
            return;
        }
        Deployment deployment = Handles.deployment(handle);
        deployment.atSafepoint(() -> masters(deployment)
                .forEach(master -> definitions.forEach(saved -> saved.restore(deployment.launcher(), master.managedNode()))));
        handle.await().replicated();
    }

    private static List<Server> masters(Deployment deployment) {
        return deployment.nodes().stream().filter(node -> node.isRunning() && node.isMaster()).toList();
    }
}
