package io.clusterjar.internal;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RequestFault;
import io.clusterjar.ServerNode;
import io.clusterjar.Timeline;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.chaos.ChaosController;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.NodeController;
import io.clusterjar.internal.fault.DefaultRequestFault;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.timeline.Recording;
import java.lang.reflect.Constructor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Access to the objects behind API handles, for internal packages and the JUnit and Spring modules. Use
 * {@link ServerNode#deployment()} to get from a node to its deployment. Thread-safe.
 */
public final class Internals {
    private static final Access ACCESS = loadAccess();

    public interface Access {

        Recording recording(Timeline timeline);
    }

    private Internals() {}

    /** Uses reflection because a public accessor would be part of the API, and a registered one mutable state. */
    private static Access loadAccess() {
        try {
            Constructor<?> constructor =
                    Class.forName("io.clusterjar.InternalAccess").getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Access) constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot instantiate io.clusterjar.InternalAccess", e);
        }
    }

    public static Launcher launcher(RedisDeployment deployment) {
        return Handles.deployment(deployment).launcher();
    }

    public static FaultRegistry faults(RedisDeployment deployment) {
        return Handles.deployment(deployment).faultRegistry();
    }

    public static NodeController nodeController(RedisDeployment deployment) {
        return Handles.deployment(deployment).nodeController();
    }

    public static ChaosController chaos(RedisDeployment deployment) {
        return Handles.deployment(deployment).chaos();
    }

    /** Returns the control plane, or null if the deployment has none. */
    public static @Nullable ControlPlane controlPlane(RedisDeployment deployment) {
        return Handles.deployment(deployment).controlPlane();
    }

    public static ManagedNode managedNode(ServerNode node) {
        return Handles.server(node).managedNode();
    }

    /** Returns a snapshot of the timeline, with the recorded client requests. */
    public static Recording recording(Timeline timeline) {
        return ACCESS.recording(timeline);
    }

    /** Throws {@link DeploymentClosedException} if the deployment is closed. */
    public static void checkOpen(RedisDeployment deployment) {
        Handles.deployment(deployment).checkOpen();
    }

    /**
     * Runs a command like {@link ClusterNode#execute}, but under its original name, even if {@code rename-command} has
     * renamed or disabled it.
     *
     * @throws RedisErrorException if the node replies with an error
     * @throws IllegalStateException if the node is not running
     */
    public static @Nullable Object administer(ClusterNode node, String... args) {
        return Handles.server(node).administer(args);
    }

    /** Returns the node's state for messages, distinguishing a sleep from a pause. */
    public static String stateText(ServerNode node) {
        return Handles.server(node).stateText();
    }

    /** Returns true if the node is down and no active crash fault stopped it. */
    public static boolean isDownWithoutFault(ServerNode node) {
        return Handles.server(node).isDownWithoutFault();
    }

    /** Returns true if a running cluster node knows the node with the given ID. */
    public static boolean knows(ClusterNode node, String id) {
        return Handles.server(node).knows(id);
    }

    /** Returns the running master of a slot, or empty if there is none. */
    public static Optional<ClusterNode> findMasterOfSlot(RedisDeployment deployment, int slot) {
        return Handles.deployment(deployment).findMasterOfSlot(slot).map(node -> Handles.node(deployment, node));
    }

    /** Returns the handle of a deployment, for calls into code that still takes one. */
    public static RedisDeployment handle(Deployment deployment) {
        return (RedisDeployment) deployment.handle();
    }

    public static boolean hasKilled(RequestFault fault, ClusterNode node) {
        return fault instanceof DefaultRequestFault injected && injected.rule().hasKilled(managedNode(node));
    }
}
