package io.clusterjar;

import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.chaos.ChaosController;
import io.clusterjar.internal.deployment.NodeController;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.process.ExternalServerException;
import io.clusterjar.internal.timeline.Recording;
import io.clusterjar.runtime.RuntimeClosedException;
import io.clusterjar.runtime.ViewPorts;
import org.jspecify.annotations.Nullable;

/** Gives {@link Internals}, which instantiates it reflectively, access to package-private members of API types. */
final class InternalAccess implements Internals.Access {
    @Override
    public Launcher launcher(RedisDeployment deployment) {
        return deployment.launcher();
    }

    @Override
    public ManagedNode managedNode(ServerNode node) {
        return node.managedNode();
    }

    @Override
    public void checkOpen(RedisDeployment deployment) {
        deployment.checkOpen();
    }

    @Override
    public @Nullable ClusterNode masterOfSlot(RedisDeployment deployment, int slot) {
        return deployment.masterOfSlotOrNull(slot);
    }

    @Override
    public FaultRegistry faults(RedisDeployment deployment) {
        return deployment.faultRegistry();
    }

    @Override
    public NodeController nodeController(RedisDeployment deployment) {
        return deployment.nodeController();
    }

    @Override
    public ChaosController chaos(RedisDeployment deployment) {
        return deployment.chaosController;
    }

    @Override
    public @Nullable ControlPlane controlPlane(RedisDeployment deployment) {
        return deployment.managed().control();
    }

    @Override
    public ServerNode newServer(RedisDeployment deployment, ManagedNode managedNode) {
        return ServerNode.create(deployment, managedNode);
    }

    @Override
    public ClientView newView(RedisDeployment deployment, String name, ViewPorts ports) {
        return new ClientView(deployment, name, ports);
    }

    @Override
    public ClusterjarException failure(String message, @Nullable Throwable cause) {
        return new ClusterjarException(message, cause);
    }

    @Override
    public void replaceMessage(ClusterjarException failure, String message) {
        failure.replaceMessage(message);
    }

    @Override
    public Recording recording(Timeline timeline) {
        return timeline.recording();
    }

    @Override
    public RedisErrorException errorReply(String error) {
        return new RedisErrorException(error);
    }

    @Override
    public ClusterjarException translate(IllegalStateException failure) {
        if (failure instanceof ExternalServerException notAllowed) {
            return EngineLimits.of(notAllowed);
        }
        String message = String.valueOf(failure.getMessage());
        return failure instanceof RuntimeClosedException
                ? new DeploymentClosedException(message)
                : new ClusterjarException(message, failure);
    }

    @Override
    public EngineLimitException engineLimit(String message) {
        return new EngineLimitException(message);
    }

    @Override
    public StartFailedException startFailure(String message, @Nullable Throwable cause) {
        return new StartFailedException(message, cause);
    }
}
