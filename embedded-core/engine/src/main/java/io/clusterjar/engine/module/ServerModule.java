package io.clusterjar.engine.module;

import io.clusterjar.engine.store.ModuleTypes;
import java.util.List;

/**
 * The service that a module provides. It has no state, because nodes and threads share it. A module behaves as in Redis
 * 8, whichever server version the node emulates.
 */
public interface ServerModule extends ModuleTypes.Provider {
    /**
     * Returns the names of the resources beside this class that describe the commands, in the format of
     * {@code redis-7.2.commands}. Flags imply no ACL categories in these files. A named Java module opens the
     * package to the engine.
     */
    List<String> commandFiles();

    /** Returns the lower-case names of the ACL categories that the module adds. */
    default List<String> aclCategories() {
        return List.of();
    }

    /** Creates the state of the module on one node, before the node loads its data. */
    ModuleInstance start(ModuleContext context);
}
