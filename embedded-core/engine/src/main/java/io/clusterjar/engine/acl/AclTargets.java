package io.clusterjar.engine.acl;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that ACL rules can name. */
public interface AclTargets {
    /** Finds a command or {@code container|sub}, ignoring case. Returns null if it is unknown. */
    @Nullable
    AclTarget find(String name);

    /** Returns all top-level commands. */
    List<? extends AclTarget> commands();
}
