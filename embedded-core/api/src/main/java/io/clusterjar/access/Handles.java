package io.clusterjar.access;

import io.clusterjar.ClientView;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.Timeline;
import io.clusterjar.internal.deployment.ClientViews;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.runtime.virtualnet.VirtualAddresses;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.Map;

/**
 * Finds the internal object behind a handle. It reads private fields, because public
 * accessors would be part of the API. Thread-safe.
 */
public final class Handles {
    private static final VarHandle DEPLOYMENT = field(RedisDeployment.class, "internal", Deployment.class);
    private static final VarHandle SERVER = field(ServerNode.class, "server", Server.class);
    private static final VarHandle TIMELINE = field(Timeline.class, "deployment", Deployment.class);
    private static final VarHandle SETTINGS = field(DeploymentBuilder.class, "settings", NodeSettings.class);

    private Handles() {}

    public static Deployment deployment(RedisDeployment handle) {
        return (Deployment) DEPLOYMENT.get(handle);
    }

    /** Returns the deployment whose events a timeline shows. */
    public static Deployment deployment(Timeline handle) {
        return (Deployment) TIMELINE.get(handle);
    }

    public static Server server(ServerNode handle) {
        return (Server) SERVER.get(handle);
    }

    public static NodeSettings settings(DeploymentBuilder<?> builder) {
        return (NodeSettings) SETTINGS.get(builder);
    }

    /** Frees the ports and the name of a client view. Its connections stay open. */
    public static void removeView(RedisDeployment owner, ClientView handle) {
        var view = (ClientViews.View)
                field(ClientView.class, "view", ClientViews.View.class).get(handle);
        deployment(owner).views().remove(view);
        ((Map<?, ?>) field(RedisDeployment.class, "viewHandles", Map.class).get(owner)).remove(view);
    }

    /** Returns the handle of a private field. */
    public static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot access " + owner.getName() + "." + name, e);
        }
    }

    /** Starts the deployment of a simulation, unless it has a setting that would have no effect there. */
    public static RedisDeployment startSimulated(DeploymentSpec spec, long seed, VirtualAddresses addresses) {
        try {
            MethodType type = MethodType.methodType(RedisDeployment.class, long.class, VirtualAddresses.class);
            return (RedisDeployment) MethodHandles.privateLookupIn(DeploymentSpec.class, MethodHandles.lookup())
                    .findVirtual(DeploymentSpec.class, "startSimulated", type)
                    .invokeExact(spec, seed, addresses);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("Cannot access DeploymentSpec.startSimulated", e);
        }
    }
}
