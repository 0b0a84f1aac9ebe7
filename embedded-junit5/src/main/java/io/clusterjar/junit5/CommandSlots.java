package io.clusterjar.junit5;

import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/** Determines the slots of a Jedis command. Before Jedis 8, only cluster command arguments expose them. */
final class CommandSlots {
    private static final String LEGACY_TYPE = "redis.clients.jedis.ClusterCommandArguments";
    private static final @Nullable Method LEGACY_SLOT_METHOD = findLegacyMethod();

    private CommandSlots() {}

    private static @Nullable Method findLegacyMethod() {
        try {
            return Class.forName(LEGACY_TYPE, true, CommandArguments.class.getClassLoader())
                    .getMethod("getCommandHashSlot");
        } catch (ClassNotFoundException _) {
            return null;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Unsupported Jedis version: " + LEGACY_TYPE + " has no slot accessor", e);
        }
    }

    static Set<Integer> of(CommandArguments args) {
        Method legacy = LEGACY_SLOT_METHOD;
        if (legacy == null) {
            return args.getKeyHashSlots();
        }
        try {
            int slot = (Integer) legacy.invoke(args);
            return slot < 0 ? Set.of() : Set.of(slot);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Failed to determine the slot of " + args, e);
        }
    }
}
