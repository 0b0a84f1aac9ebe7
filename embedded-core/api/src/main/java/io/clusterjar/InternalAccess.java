package io.clusterjar;

import io.clusterjar.internal.Internals;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.process.ExternalServerException;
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
    public String stateText(ServerNode node) {
        return node.stateText();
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
    public boolean isSeparated(ServerNode node, @Nullable ClientView view) {
        RedisDeployment deployment = node.deployment();
        String client = view == null ? ViewPorts.DEFAULT_ENDPOINT : deployment.endpointName(view);
        return deployment.network().separates(client, node.name());
    }

    @Override
    public FaultRegistry faults(RedisDeployment deployment) {
        return deployment.faultRegistry();
    }

    @Override
    public ClusterjarException failure(String message, @Nullable Throwable cause) {
        return new ClusterjarException(message, cause);
    }

    @Override
    public RedisErrorException errorReply(String error) {
        return new RedisErrorException(error);
    }

    @Override
    public ClusterjarException translate(IllegalStateException failure) {
        if (failure instanceof ExternalServerException notAllowed) {
            return EngineLimitException.of(notAllowed);
        }
        String message = String.valueOf(failure.getMessage());
        return failure instanceof RuntimeClosedException
                ? new DeploymentClosedException(message)
                : new ClusterjarException(message, failure);
    }
}
