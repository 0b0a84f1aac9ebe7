package io.clusterjar.engine.profile;

import static io.clusterjar.engine.profile.ServerProfile.REDIS_8_8;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_8_1;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_9_1;

/** Differences in identity, introspection, connections, access control and diagnostics. */
public enum AdminFeature implements Feature {
    /** The ACL category {@code array} exists. */
    ARRAY_CATEGORY(REDIS_8_8),
    /** {@code COMMAND INFO} reports the flag {@code skip_slowlog} as {@code skip_commandlog}. */
    COMMAND_LOG(VALKEY_8_1, VALKEY_9_1);

    private final int profiles;

    AdminFeature(ServerProfile... profiles) {
        this.profiles = Feature.in(profiles);
    }

    @Override
    public int profiles() {
        return profiles;
    }
}
