package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;

/** The RDB versions that a node accepts, and the dialect in which it reads their values. */
public record RdbCompatibility(ServerProfile profile) {
    /** The rules of a Redis 7.2 node. */
    public static final RdbCompatibility DEFAULT = new RdbCompatibility(ServerProfile.REDIS_7_2);

    public static RdbCompatibility of(ServerConfig config) {
        return new RdbCompatibility(config.profile());
    }

    /** Returns true if a file with this header is read. */
    boolean acceptsFile(boolean valkeyMagic, int version) {
        RdbDialect own = profile.rdbDialect();
        if (valkeyMagic) {
            return own.hasValkeyMagic() && version == own.version();
        }
        return profile == ServerProfile.REDIS_7_2 ? version <= RdbFormat.NEWEST_VERSION : acceptsPayload(version);
    }

    /** Returns true if a {@code DUMP} payload of this version is read. */
    boolean acceptsPayload(int version) {
        RdbDialect own = profile.rdbDialect();
        return own.hasValkeyMagic()
                ? version <= RdbDialect.REDIS_7_2.version() || version == own.version()
                : version <= own.version();
    }

    /** Returns the dialect that defines the type bytes of accepted input. */
    RdbDialect valueDialect(int version) {
        return profile.rdbDialect();
    }
}
