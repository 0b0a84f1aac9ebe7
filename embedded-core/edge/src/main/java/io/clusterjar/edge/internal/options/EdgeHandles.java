package io.clusterjar.edge.internal.options;

import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.internal.machine.Machine;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Reaches the machine behind a handle. It reads a private field, because an accessor would be part of the API. */
public final class EdgeHandles {
    private static final VarHandle MACHINE = machineField();

    private EdgeHandles() {}

    public static RedisDeployment deployment(EdgeRedis edge) {
        return ((Machine) MACHINE.get(edge)).handle();
    }

    /**
     * Keeps the machine running when the JVM begins to exit, for an owner that first closes its clients.
     *
     * @return false if the machine has no shutdown hook
     */
    public static boolean removeShutdownHook(EdgeRedis edge) {
        return ((Machine) MACHINE.get(edge)).removeShutdownHook();
    }

    private static VarHandle machineField() {
        try {
            return MethodHandles.privateLookupIn(EdgeRedis.class, MethodHandles.lookup())
                    .findVarHandle(EdgeRedis.class, "machine", Machine.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot access EdgeRedis.machine", e);
        }
    }
}
