package io.clusterjar.internal.launch;

import io.clusterjar.check.ClusterListener;
import java.util.List;
import java.util.function.Consumer;

/**
 * A {@link ClusterListener} that also receives the internal events of a deployment's nodes. Called on the nodes' loops
 * or at a safepoint, and must not block.
 */
public interface DeploymentListener extends ClusterListener {
    /** Delivers an event of {@link ClusterListener}. Override it to pass all such events on to other listeners. */
    default void dispatch(Consumer<ClusterListener> event) {
        event.accept(this);
    }

    /** Called when a node's role, epochs, slots, vote, flags or process state may have changed. */
    default void onChange(String node) {}

    /** Called when a sentinel publishes an event. */
    default void onSentinelEvent(String node, String event, String message) {}

    /** Called with the path and arguments of a sentinel's script, even if script execution is disabled. */
    default void onScript(String node, List<String> args) {}

    /** Called when an unexpected exception has stopped a node. */
    default void onFailure(String node, Throwable failure) {}

    /** Returns true if this listener is no longer needed and can be removed. */
    default boolean isExpired() {
        return false;
    }
}
