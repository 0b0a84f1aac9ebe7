package io.clusterjar.internal.settings;

import io.clusterjar.ClusterjarException;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.process.ServerIdentity;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts between public versions and the engine's profiles, and reads the default version of a build. */
public final class Versions {
    private Versions() {}

    /** Returns the profile of a version, or the default profile for null. */
    public static ServerProfile profileOf(@Nullable ServerVersion version) {
        return version == null ? ServerProfile.REDIS_7_2 : ServerProfile.valueOf(version.name());
    }

    public static ServerVersion of(ServerProfile profile) {
        return ServerVersion.valueOf(profile.name());
    }

    /** Returns the version in a real server's reply to {@code INFO server}. */
    public static ServerVersion ofInfo(String node, String info) {
        Optional<ServerIdentity> actual = ServerIdentity.ofInfo(info);
        for (ServerProfile profile : ServerProfile.values()) {
            if (actual.isPresent() && actual.get().is(profile)) {
                return of(profile);
            }
        }
        throw new ClusterjarException(
                node + " is " + ServerIdentity.describe(actual) + ", which is not a ServerVersion");
    }

    /** Returns the version in the system property or environment variable, or null if neither is set. */
    public static @Nullable ServerVersion configured() {
        String name = SystemSettings.find(ServerVersion.PROPERTY);
        return name == null ? null : parse(ServerVersion.PROPERTY, name);
    }

    /** Parses a version. The error message names the setting that contains it. */
    public static ServerVersion parse(String setting, String name) {
        try {
            return ServerVersion.parse(name);
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            throw new IllegalArgumentException(setting + message.substring(message.indexOf('=')), e);
        }
    }
}
