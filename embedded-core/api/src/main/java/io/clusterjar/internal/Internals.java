package io.clusterjar.internal;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RequestFault;
import io.clusterjar.ServerNode;
import io.clusterjar.StartFailedException;
import io.clusterjar.Timeline;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.chaos.ChaosController;
import io.clusterjar.internal.deployment.NodeController;
import io.clusterjar.internal.fault.DefaultRequestFault;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.settings.SystemSettings;
import io.clusterjar.internal.timeline.Recording;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.lang.reflect.Constructor;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Access to the objects behind API handles, for internal packages and the JUnit and Spring modules. Use
 * {@link ServerNode#deployment()} to get from a node to its deployment. Thread-safe.
 */
public final class Internals {
    private static final Access ACCESS = loadAccess();

    /** The package-private members of API types that internal code needs. Implemented in the API package. */
    public interface Access {
        Launcher launcher(RedisDeployment deployment);

        ManagedNode managedNode(ServerNode node);

        void checkOpen(RedisDeployment deployment);

        @Nullable
        ClusterNode masterOfSlot(RedisDeployment deployment, int slot);

        ServerNode newServer(RedisDeployment deployment, ManagedNode managedNode);

        ClientView newView(RedisDeployment deployment, String name, ViewPorts ports);

        FaultRegistry faults(RedisDeployment deployment);

        ChaosController chaos(RedisDeployment deployment);

        @Nullable
        ControlPlane controlPlane(RedisDeployment deployment);

        NodeController nodeController(RedisDeployment deployment);

        ClusterjarException failure(String message, @Nullable Throwable cause);

        void replaceMessage(ClusterjarException failure, String message);

        Recording recording(Timeline timeline);

        EngineLimitException engineLimit(String message);

        StartFailedException startFailure(String message, @Nullable Throwable cause);

        RedisErrorException errorReply(String error);

        ClusterjarException translate(IllegalStateException failure);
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

    static Access access() {
        return ACCESS;
    }

    public static Launcher launcher(RedisDeployment deployment) {
        return ACCESS.launcher(deployment);
    }

    public static FaultRegistry faults(RedisDeployment deployment) {
        return ACCESS.faults(deployment);
    }

    public static NodeController nodeController(RedisDeployment deployment) {
        return ACCESS.nodeController(deployment);
    }

    public static ChaosController chaos(RedisDeployment deployment) {
        return ACCESS.chaos(deployment);
    }

    /** Returns the control plane, or null if the deployment has none. */
    public static @Nullable ControlPlane controlPlane(RedisDeployment deployment) {
        return ACCESS.controlPlane(deployment);
    }

    public static ManagedNode managedNode(ServerNode node) {
        return ACCESS.managedNode(node);
    }

    public static void replaceMessage(ClusterjarException failure, String message) {
        ACCESS.replaceMessage(failure, message);
    }

    /** Returns a snapshot of the timeline, with the recorded client requests. */
    public static Recording recording(Timeline timeline) {
        return ACCESS.recording(timeline);
    }

    /** Creates the handle of a node, sentinel or proxy. */
    public static ServerNode newServer(RedisDeployment deployment, ManagedNode managedNode) {
        return ACCESS.newServer(deployment, managedNode);
    }

    /** Creates the handle of a client view. */
    public static ClientView newView(RedisDeployment deployment, String name, ViewPorts ports) {
        return ACCESS.newView(deployment, name, ports);
    }

    /** Throws {@link DeploymentClosedException} if the deployment is closed. */
    public static void checkOpen(RedisDeployment deployment) {
        ACCESS.checkOpen(deployment);
    }

    /**
     * Runs a command like {@link ClusterNode#execute}, but under its original name, even if {@code rename-command} has
     * renamed or disabled it.
     *
     * @throws RedisErrorException if the node replies with an error
     * @throws IllegalStateException if the node is not running
     */
    public static @Nullable Object administer(ClusterNode node, String... args) {
        RequestArgs.check("args", args);
        checkOpen(node.deployment());
        byte[] reply =
                InternalCalls.call(() -> launcher(node.deployment()).lifecycle().administer(managedNode(node), args));
        return JavaReplyDecoder.decode(reply, ACCESS::errorReply);
    }

    /**
     * Returns true if the node is running and no lasting network cut separates it from a client.
     *
     * @param view the view of the client, or null for a client that uses the node's own address
     */
    public static boolean isReachable(ServerNode node, @Nullable ClientView view) {
        String client = view == null ? ViewPorts.DEFAULT_ENDPOINT : ViewPorts.endpoint(view.name());
        VirtualNetwork network = launcher(node.deployment()).runtime().network();
        return node.isRunning()
                && !network.isCutUntilHealed(new LinkId(client, node.name(), StreamPlane.CLIENT))
                && !network.isCutUntilHealed(new LinkId(node.name(), client, StreamPlane.CLIENT));
    }

    /** Returns the node's state for messages, distinguishing a sleep from a pause. */
    public static String stateText(ServerNode node) {
        return managedNode(node).isAsleep() ? "asleep" : node.state().name().toLowerCase(Locale.ROOT);
    }

    /** Returns true if the node is down and no active crash fault stopped it. */
    public static boolean isDownWithoutFault(ServerNode node) {
        return node.state() == NodeState.DOWN && faults(node.deployment()).find(NodeFault.Kind.CRASH, node) == null;
    }

    /** Returns true if the request fault crashed the node and the node has not been restarted since. */
    public static boolean hasKilled(RequestFault fault, ClusterNode node) {
        return fault instanceof DefaultRequestFault injected && injected.rule().hasKilled(managedNode(node));
    }

    /** Returns the number of network faults injected since the start. A reset does not clear it. */
    public static long networkFaultCount(RedisDeployment deployment) {
        return launcher(deployment).recorder().faultCount();
    }

    /** Returns true if a running cluster node knows the node with the given ID. */
    public static boolean knows(ClusterNode node, String id) {
        return node.deployment()
                .atOneMoment(() -> managedNode(node).redisNode().inspector().knowsNode(id));
    }

    /** Returns the running master of a slot, or empty if there is none. */
    public static Optional<ClusterNode> findMasterOfSlot(RedisDeployment deployment, int slot) {
        ClusterNode owner = deployment.atOneMoment(() -> ACCESS.masterOfSlot(deployment, slot));
        return Optional.ofNullable(owner);
    }

    /** Returns the value of a system property, or else of its environment variable. */
    public static Optional<String> setting(String property) {
        return Optional.ofNullable(SystemSettings.find(property));
    }
}
