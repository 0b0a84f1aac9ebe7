package io.clusterjar.engine.module;

import io.clusterjar.engine.command.CommandGroup;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A module on one node. All methods run on the node's thread. */
public interface ModuleInstance {
    /** Returns the handlers of the commands in {@link ServerModule#commandFiles()}. It is called once. */
    List<CommandGroup> commands();

    /** Returns the listener for changes of keys, or null if the module needs none. It is called once. */
    default @Nullable KeyspaceListener listener() {
        return null;
    }

    /** Returns the fields of the module's {@code INFO} sections by title, such as {@code search_index}, in order. */
    default Map<String, Map<String, String>> info() {
        return Map.of();
    }

    /** Discards all state when the deployment is reset. The keys are already gone. */
    default void reset() {}

    /** Cancels the module's timers when the node stops. */
    default void close() {}
}
