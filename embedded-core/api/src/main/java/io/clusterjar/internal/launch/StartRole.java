package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.DeploymentRecord.SavedRole;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The role with which a {@link ManagedNode} starts, as its configuration file would define it. */
public final class StartRole {
    private volatile @Nullable Address master;
    private @Nullable Consumer<ServerInstance> restartAction;
    private @Nullable SavedRole saved;

    StartRole() {}

    public boolean isMaster() {
        return master == null;
    }

    /** Sets the master of later incarnations. With null, they start as masters. */
    public void setMaster(@Nullable Address address) {
        master = address;
    }

    /** Sets an action that runs for each restarted instance before it starts. */
    void setRestartAction(Consumer<ServerInstance> action) {
        restartAction = action;
    }

    /** Gives the role to a node that is up. */
    void applyTo(ManagedNode node) {
        ServerInstance instance = node.instance();
        if (restartAction != null) {
            restartAction.accept(instance);
        }
        Address current = master;
        if (current != null) {
            node.dataNode().replicateFrom(current);
        }
    }

    /** Returns the role last saved in the deployment's files, or null. Used by the thread that runs the node. */
    @Nullable
    SavedRole saved() {
        return saved;
    }

    void setSaved(SavedRole role) {
        saved = role;
    }
}
