package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A process, disk, clock or kernel fault in {@link FaultRegistry}. At most one of each kind is active per node. */
public final class NodeFault implements Fault {
    private final FaultRegistry registry;
    private final FaultValue value;
    private final @Nullable Server node;
    private final Runnable heal;
    private final @Nullable Runnable awaitHealed;
    private volatile boolean active;

    /**
     * Creates an inactive fault.
     *
     * @param node the target, or null for the whole deployment
     * @param heal reverts the fault at a safepoint
     * @param awaitHealed runs after each {@link #close}, outside the safepoint
     */
    public NodeFault(
            FaultRegistry registry,
            FaultValue value,
            @Nullable Server node,
            Runnable heal,
            @Nullable Runnable awaitHealed) {
        this.registry = registry;
        this.value = value;
        this.node = node;
        this.heal = heal;
        this.awaitHealed = awaitHealed;
    }

    /**
     * Activates this fault, which replaces the one with the same kind and node.
     *
     * @param action injects the fault; must change nothing if it throws
     */
    public Fault inject(Runnable action) {
        return registry.inject(value, null, new Supplier<Fault>() {
            @Override
            public Fault get() {
                action.run();
                registry.unregister(value.kind(), node);
                active = true;
                return NodeFault.this;
            }
        });
    }

    /** Ends the fault without reverting it. Must be called at a safepoint. */
    void unregister() {
        active = false;
        registry.remove(this);
    }

    boolean matches(ActiveFault.Kind otherKind, @Nullable Server otherNode) {
        return value.kind() == otherKind && node == otherNode;
    }

    /** Also checks the node's state, because a node can exit on its own while it is paused. */
    @Override
    public boolean isActive() {
        return active
                && !registry.launcher().isClosed()
                && (node == null
                        || switch (value.kind()) {
                            case PAUSE ->
                                node.managedNode().state() == ManagedNode.State.PAUSED; // excludes DEBUG SLEEP
                            case CRASH, DAMAGE_FILE, LOSE_DISK -> node.state() == NodeState.DOWN;
                            case ADDRESS, LOADING -> node.deployment().servers().contains(node); // until it is removed
                            default -> true;
                        });
    }

    @Override
    public void close() {
        registry.launcher().ifOpen(() -> {
            if (isActive()) {
                heal.run();
            }
            unregister();
        });
        if (awaitHealed != null) {
            awaitHealed.run();
        }
    }

    @Override
    public String description() {
        return value.toString();
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
