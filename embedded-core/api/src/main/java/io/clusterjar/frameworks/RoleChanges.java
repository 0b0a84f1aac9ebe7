package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import java.util.Set;

/** Gives the framework modules access to the role changes that the timeline has recorded. */
public final class RoleChanges {
    private RoleChanges() {}

    /** Returns the names of the nodes that were promoted or demoted since the start or the last reset. */
    public static Set<String> of(RedisDeployment deployment) {
        return Handles.deployment(deployment).launcher().recorder().nodesWithChangedRole();
    }
}
