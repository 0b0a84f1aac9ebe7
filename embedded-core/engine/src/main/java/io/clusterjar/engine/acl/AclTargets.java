package io.clusterjar.engine.acl;

import io.clusterjar.engine.command.AclCategory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that ACL rules can name. */
public interface AclTargets {
    /** Finds a command or {@code container|sub}, ignoring case. Returns null if it is unknown. */
    @Nullable
    AclTarget find(String name);

    /** Returns all top-level commands. */
    List<? extends AclTarget> commands();

    /** Returns true if this server version has the rules {@code db=}, {@code alldbs} and {@code resetdbs}. */
    default boolean hasDatabaseRules() {
        return false;
    }

    /** Returns the bit of an ACL category, or 0 if this server version does not have it. */
    default int category(String name) {
        return AclCategory.byName(name);
    }
}
