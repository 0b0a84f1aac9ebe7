package io.clusterjar.engine.profile;

import static io.clusterjar.engine.profile.ServerProfile.REDIS_8_8;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_9_1;

/** Differences in configuration files and {@code CONFIG}, other than the parameters themselves. */
public enum ConfigFeature implements Feature {
    /** {@code CONFIG GET} sorts its reply by name. */
    SORTED_CONFIG_GET(VALKEY_9_1),
    /** Any unknown directive counts as a module's parameter, not only one with a dot in its name. */
    UNPREFIXED_MODULE_PARAMETERS(REDIS_8_8),
    /** {@code cluster-announce-ip} in a file must be an IP address or a valid host name. */
    CHECKED_ANNOUNCE_IP(REDIS_8_8),
    /** {@code dbfilename} and {@code cluster-config-file} in a file cannot be empty. */
    REQUIRED_FILE_NAMES(VALKEY_9_1),
    /** An ACL file can have lines that start with {@code #}. */
    ACL_FILE_COMMENTS(REDIS_8_8),
    /** The vector set module is built in, so ACL rules can name its commands without {@code loadmodule}. */
    BUILT_IN_VECTOR_SETS(REDIS_8_8),
    /** A pattern also matches the parameters that the modules have gained since Redis 8.0. */
    RECENT_MODULE_PARAMETERS(REDIS_8_8);

    private final int profiles;

    ConfigFeature(ServerProfile... profiles) {
        this.profiles = Feature.in(profiles);
    }

    @Override
    public int profiles() {
        return profiles;
    }
}
