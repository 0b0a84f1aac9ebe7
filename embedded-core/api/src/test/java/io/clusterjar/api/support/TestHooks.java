package io.clusterjar.api.support;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.Network;
import io.clusterjar.Storage;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.runtime.DiskFactory;
import java.lang.reflect.AccessibleObject;
import java.util.function.Predicate;

/**
 * Calls package-private members of API types that only tests need. It uses reflection so that the jar contains no
 * public method that injects a bug.
 */
public final class TestHooks {
    private interface Call {
        Object run() throws ReflectiveOperationException;
    }

    private TestHooks() {}

    /** Injects a bug into every server that the builder starts, and returns the builder. */
    public static <B extends DeploymentBuilder<?>> B injectBug(B builder, InjectedBug bug) {
        call(() -> open(DeploymentBuilder.class.getDeclaredMethod("injectBug", InjectedBug.class))
                .invoke(builder, bug));
        return builder;
    }

    /** Returns a storage with custom disks. */
    public static Storage storage(DiskFactory disks) {
        return (Storage) call(() ->
                open(Storage.class.getDeclaredConstructor(DiskFactory.class)).newInstance(disks));
    }

    /** Emulates a machine on which only the matching addresses are local. */
    public static void setLocalAddresses(Network network, Predicate<String> isLocal) {
        call(() -> {
            open(Network.class.getDeclaredField("isLocalAddress")).set(network, isLocal);
            return network;
        });
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }

    private static Object call(Call call) {
        try {
            return call.run();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("A test hook failed", e);
        }
    }
}
