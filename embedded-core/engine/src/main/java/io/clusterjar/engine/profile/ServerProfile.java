package io.clusterjar.engine.profile;

import java.util.Map;
import java.util.Set;

/**
 * The server version that a node emulates. Immutable. Each node receives its profile with its configuration and keeps
 * it until it stops, so nodes of different versions can share a JVM.
 *
 * @param serverName the {@code server} field of {@code HELLO}
 * @param version {@code major.minor.patch}, as reported to clients and scripts and in RDB files
 * @param commandCatalogue the name of the resource that lists this version's commands
 * @param rdbDialect the format of RDB files and {@code DUMP} payloads
 * @param fallbackRdbDialect the format for older peers: {@code MIGRATE} targets, and replicas that reject an RDB
 * @param absentParameters the names of the parameters that this version does not have
 * @param parameterDefaults the defaults that differ from those of Redis 7.2, by parameter name
 * @param errorTexts the error texts that differ from those of Redis 7.2
 */
public record ServerProfile(
        String serverName,
        String version,
        String commandCatalogue,
        RdbDialect rdbDialect,
        RdbDialect fallbackRdbDialect,
        Set<String> absentParameters,
        Map<String, String> parameterDefaults,
        Map<VersionedError, String> errorTexts) {
    public static final ServerProfile REDIS_7_2 = new ServerProfile(
            "redis",
            "7.2.8",
            "redis-7.2.commands",
            RdbDialect.REDIS_7_2,
            RdbDialect.REDIS_7_0,
            Set.of(),
            Map.of(),
            Map.of());

    public ServerProfile {
        absentParameters = Set.copyOf(absentParameters);
        parameterDefaults = Map.copyOf(parameterDefaults);
        errorTexts = Map.copyOf(errorTexts);
    }

    /** Returns this version's text of an error. */
    public String text(VersionedError error) {
        return errorTexts.getOrDefault(error, error.defaultText());
    }
}
