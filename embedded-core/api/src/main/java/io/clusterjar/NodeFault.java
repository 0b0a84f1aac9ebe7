package io.clusterjar;

import io.clusterjar.internal.launch.ManagedNode;
import org.jspecify.annotations.Nullable;

/** A process, disk, clock or kernel fault, registered in {@link NodeFaultRegistry}. */
final class NodeFault implements Fault {
    enum Kind {
        PAUSE,
        CRASH,
        FSYNC,
        FULL_DISK,
        SLOW_DISK,
        SKEW,
        DRIFT,
        SPEED,
        FREEZE,
        TCP_RETRIES
    }

    private final NodeFaultRegistry registry;
    private final Kind kind;
    private final @Nullable ServerNode node;
    private final String description;
    private final Runnable heal;
    private volatile boolean active;

    /** Creates an inactive fault. A null node means the whole deployment. */
    NodeFault(NodeFaultRegistry registry, Kind kind, @Nullable ServerNode node, String description, Runnable heal) {
        this.registry = registry;
        this.kind = kind;
        this.node = node;
        this.description = description;
        this.heal = heal;
    }

    /** Must be called at a safepoint. */
    void setActive(boolean isActive) {
        active = isActive;
    }

    /** Reverts the fault. Must be called at a safepoint. */
    void heal() {
        heal.run();
    }

    boolean matches(Kind otherKind, @Nullable ServerNode otherNode) {
        return kind == otherKind && node == otherNode;
    }

    @Nullable
    ServerNode node() {
        return node;
    }

    /** Returns whether this is a pause or a crash. */
    boolean isPauseOrCrash() {
        return kind == Kind.PAUSE || kind == Kind.CRASH;
    }

    /** Also checks the node's state, because a node can exit on its own while it is paused. */
    @Override
    public boolean isActive() {
        return active
                && !registry.isClosed()
                && (node == null
                        || switch (kind) {
                            case PAUSE ->
                                node.managedNode().state() == ManagedNode.State.PAUSED; // excludes DEBUG SLEEP
                            case CRASH -> node.state() == NodeState.DOWN;
                            default -> true;
                        });
    }

    @Override
    public void close() {
        registry.heal(this);
        if (kind == Kind.CRASH && node != null) {
            node.deployment().nodeController().awaitLoaded(node);
        }
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public String toString() {
        return description;
    }
}
