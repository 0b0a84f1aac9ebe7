package io.clusterjar.edge.internal.options;

import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.machine.ClientPort;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Reaches what is behind a handle. It calls package-private methods, because public ones would be part of the API. */
public final class EdgeHandles {
    private EdgeHandles() {}

    /** Opens the client port, so that the deployment's addresses are valid. */
    public static RedisDeployment deployment(EdgeRedis edge) {
        Machine machine = (Machine) call(edge, "machine");
        ClientPort.open(machine);
        return machine.handle();
    }

    /** Returns a random password, which applies if a single machine starts with neither a port nor a login. */
    public static String generateDefaultPassword(EdgeRedisBuilder builder) {
        return (String) call(builder, "generateDefaultPassword");
    }

    /** Returns the settings for a machine of a site. */
    public static UpstreamSettings settings(Upstream upstream) {
        return (UpstreamSettings) call(upstream, "memberSettings");
    }

    private static Object call(Object handle, String name) {
        try {
            Method method = handle.getClass().getDeclaredMethod(name);
            method.setAccessible(true);
            return method.invoke(handle);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new LinkageError("Cannot call " + handle.getClass().getSimpleName() + "." + name, e);
        }
    }
}
