package io.clusterjar.engine.config;

import io.clusterjar.engine.profile.ServerProfile;
import java.util.List;

/** The part of a module that the configuration knows: its identity and its parameters. */
public interface ModuleDescriptor {
    /** Returns the lower-case name that selects the module, such as {@code json}. */
    String id();

    /** Returns the name in {@code MODULE LIST}, such as {@code ReJSON}. */
    String name();

    /** Returns the version in {@code MODULE LIST}, such as 80800. */
    int version();

    /** Returns the version on a node with this profile. */
    default int version(ServerProfile profile) {
        return version();
    }

    /** Returns the same objects on each call. */
    default List<ModuleParameter> parameters() {
        return List.of();
    }
}
