package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Texts that name the server that wrote unreadable data, and the version that reads it. */
public final class VersionAdvice {
    /** Limits how much of an untrusted field reaches the log. */
    private static final int MAX_VERSION_CHARS = 32;

    private VersionAdvice() {}

    /** Returns the writer that an auxiliary field names, such as "Valkey 9.1.0", or null for any other field. */
    public static @Nullable String writer(String field, String value) {
        if (!field.equals(RdbInfo.REDIS_VERSION) && !field.equals(RdbInfo.VALKEY_VERSION)) {
            return null;
        }
        String shown = value.substring(0, Math.min(value.length(), MAX_VERSION_CHARS));
        return (field.equals(RdbInfo.VALKEY_VERSION) ? "Valkey " : "Redis ") + shown.replaceAll("[^!-~]", "?");
    }

    /** Returns the advice for data with this header, which {@code reader} cannot read. */
    public static String of(RdbHeader header, @Nullable String writer, ServerProfile reader) {
        ServerProfile match = profileFor(header, writer);
        String advice = match == null || match == reader ? "no ServerVersion reads it" : select(match);
        return writer == null ? advice : "written by " + writer + "; " + advice;
    }

    /** Returns the instruction to use a profile, for the builder and for the system property. */
    public static String select(ServerProfile profile) {
        return "select ServerVersion." + profile.name() + " or -Dclusterjar.version=" + profile.id();
    }

    private static @Nullable ServerProfile profileFor(RdbHeader header, @Nullable String writer) {
        ServerProfile newestRedis = ServerProfile.REDIS_8_8;
        boolean redis8 = writer != null && writer.toLowerCase(Locale.ROOT).startsWith("redis 8.");
        if (redis8 && new RdbCompatibility(newestRedis, false).acceptsFile(header)) {
            return newestRedis; // Redis 8.0 writes the format of 7.4, but replicates commands that 7.4 lacks
        }
        for (ServerProfile profile : ServerProfile.values()) {
            RdbDialect dialect = profile.rdbDialect();
            if (dialect.hasValkeyMagic() == header.valkey()
                    && dialect.version() >= header.version()
                    && new RdbCompatibility(profile, false).acceptsFile(header)) {
                return profile;
            }
        }
        return null;
    }
}
