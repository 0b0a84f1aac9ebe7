package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.FaultRegistry.Category;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A process, disk, clock or kernel fault, registered in {@link FaultRegistry}. */
public final class NodeFault implements Fault {
    /** At most one fault of each kind is active per node. */
    public enum Kind {
        PAUSE(ActiveFault.Kind.PAUSE),
        CRASH(ActiveFault.Kind.CRASH),
        FSYNC(ActiveFault.Kind.FAIL_FSYNC),
        FULL_DISK(ActiveFault.Kind.FULL_DISK),
        SLOW_DISK(ActiveFault.Kind.SLOW_DISK),
        SKEW(ActiveFault.Kind.SKEW),
        DRIFT(ActiveFault.Kind.DRIFT),
        SPEED(ActiveFault.Kind.SPEED),
        FREEZE(ActiveFault.Kind.FREEZE),
        CHAOS(ActiveFault.Kind.CHAOS),
        TCP_RETRIES(ActiveFault.Kind.TCP_RETRIES),
        ADDRESS(ActiveFault.Kind.ADDRESS),
        LOADING(ActiveFault.Kind.LOADING);

        private final ActiveFault.Kind listedAs;

        Kind(ActiveFault.Kind listedAs) {
            this.listedAs = listedAs;
        }
    }

    private final FaultRegistry registry;
    private final Kind kind;
    private final @Nullable Server node;
    private final String description;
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
            Kind kind,
            @Nullable Server node,
            String description,
            Runnable heal,
            @Nullable Runnable awaitHealed) {
        this.registry = registry;
        this.kind = kind;
        this.node = node;
        this.description = description;
        this.heal = heal;
        this.awaitHealed = awaitHealed;
    }

    /**
     * Activates this fault, which replaces the one with the same kind and node.
     *
     * @param action injects the fault; must change nothing if it throws
     */
    public Fault inject(Runnable action) {
        return inject(node == null ? List.of() : List.of(node), action);
    }

    /** Like {@link #inject(Runnable)}, for a fault that affects other nodes besides its own. */
    public Fault inject(List<Server> affected, Runnable action) {
        FaultScope scope = FaultScope.ofNodes(
                kind.listedAs, affected.stream().map(Server::name).toList());
        return registry.inject(kind == Kind.TCP_RETRIES ? Category.TCP : Category.NODE, scope, () -> {
            action.run();
            registry.unregister(kind, node);
            active = true;
            return this;
        });
    }

    /** Ends the fault without reverting it. Must be called at a safepoint. */
    void unregister() {
        active = false;
        registry.remove(this);
    }

    boolean matches(Kind otherKind, @Nullable Server otherNode) {
        return kind == otherKind && node == otherNode;
    }

    boolean controlsClusterClock() {
        return kind == Kind.FREEZE || kind == Kind.SPEED;
    }

    /** Returns whether healing this fault resumes, starts or restarts the node's process. */
    boolean affectsProcess() {
        return kind == Kind.PAUSE || kind == Kind.CRASH || kind == Kind.ADDRESS || kind == Kind.LOADING;
    }

    /** Also checks the node's state, because a node can exit on its own while it is paused. */
    @Override
    public boolean isActive() {
        return active
                && !registry.launcher().isClosed()
                && (node == null
                        || switch (kind) {
                            case PAUSE ->
                                node.managedNode().state() == ManagedNode.State.PAUSED; // excludes DEBUG SLEEP
                            case CRASH -> node.state() == NodeState.DOWN;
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
        return description;
    }

    @Override
    public String toString() {
        return description;
    }
}
