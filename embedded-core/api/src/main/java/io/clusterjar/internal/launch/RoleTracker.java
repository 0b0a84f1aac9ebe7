package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A monitor that also tracks a node's master, so that the next incarnation starts in the same role. */
final class RoleTracker implements StateMonitor {
    private final ManagedNode managedNode;
    private final RedisNode node;
    private final StateMonitor inner;
    private @Nullable Address master;

    RoleTracker(ManagedNode managedNode, RedisNode node, StateMonitor inner) {
        this.managedNode = managedNode;
        this.node = node;
        this.inner = inner;
    }

    @Override
    public void recordChanges() {
        inner.recordChanges();
        Address now = node.view().master();
        if (!Objects.equals(now, master)) {
            master = now;
            managedNode.startRole().setMaster(now);
        }
    }

    @Override
    public void recordState() {
        inner.recordState();
        master = node.view().master();
        managedNode.startRole().setMaster(master);
    }
}
