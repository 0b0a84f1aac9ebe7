package io.clusterjar.junit5;

import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/** Determines the slots of a Jedis command. Before Jedis 8, only cluster command arguments expose them. */
final class CommandSlots {
    private static final String OLDER = "redis.clients.jedis.ClusterCommandArguments";
    private static final @Nullable Method SLOT_OF_OLDER = find();

    private CommandSlots() {}

    private static @Nullable Method find() {
        try {
            return Class.forName(OLDER, true, CommandArguments.class.getClassLoader())
                    .getMethod("getCommandHashSlot");
        } catch (ClassNotFoundException e) {
            return null;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Unsupported Jedis version: " + OLDER + " has no slot accessor", e);
        }
    }

    static Set<Integer> of(CommandArguments args) {
        Method older = SLOT_OF_OLDER;
        if (older == null) {
            return args.getKeyHashSlots();
        }
        try {
            int slot = (Integer) older.invoke(args);
            return slot < 0 ? Set.of() : Set.of(slot);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Failed to determine the slot of " + args, e);
        }
    }
}
