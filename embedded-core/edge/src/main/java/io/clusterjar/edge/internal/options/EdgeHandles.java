package io.clusterjar.edge.internal.options;

import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Reaches what is behind a handle. It reads private fields, because an accessor would be part of the API. */
public final class EdgeHandles {
    private static final VarHandle MACHINE = field(EdgeRedis.class, "machine", Machine.class);
    private static final VarHandle SETTINGS = field(Upstream.class, "settings", UpstreamSettings.class);

    private EdgeHandles() {}

    public static RedisDeployment deployment(EdgeRedis edge) {
        return ((Machine) MACHINE.get(edge)).handle();
    }

    public static UpstreamSettings settings(Upstream upstream) {
        return (UpstreamSettings) SETTINGS.get(upstream);
    }

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot access " + owner.getSimpleName() + "." + name, e);
        }
    }
}
