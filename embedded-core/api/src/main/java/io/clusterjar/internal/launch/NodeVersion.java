package io.clusterjar.internal.launch;

import io.clusterjar.engine.profile.ServerProfile;

/** The server version of a {@link ManagedNode}, and the node's definition for that version. */
public final class NodeVersion {
    private final NodeDefinition initial;
    /** The initial definition, or a copy for another server version. */
    private volatile NodeDefinition definition;

    NodeVersion(NodeDefinition initial) {
        this.initial = initial;
        this.definition = initial;
    }

    NodeDefinition definition() {
        return definition;
    }

    ServerProfile initialProfile() {
        return initial.config().profile();
    }

    /** Throws {@link IllegalArgumentException} if the profile lacks one of the node's parameters or values. */
    public void checkProfile(ServerProfile profile) {
        var _ = convertedTo(profile);
    }

    /** Sets the profile of the next incarnation. The node must be down. */
    public void setProfile(ServerProfile profile) {
        definition = profile == initialProfile() ? initial : convertedTo(profile);
    }

    /** Like {@link #setProfile}, for a node that keeps the files of its current profile. */
    public void changeProfile(ServerProfile profile) {
        if (profile != definition.config().profile()) {
            definition = convertedTo(profile);
        }
    }

    private NodeDefinition convertedTo(ServerProfile profile) {
        try {
            return initial.with(initial.config().withProfile(profile));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "version=" + profile.id() + " does not accept the configuration of " + initial.name() + ": "
                            + e.getMessage(),
                    e);
        }
    }
}
