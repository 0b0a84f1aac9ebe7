package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.ModuleTypes;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    /**
     * Returns the advice for a file that {@code reader} refuses.
     *
     * @param type a type byte that the recommended version must read
     */
    static String of(
            RdbHeader header,
            int type,
            @Nullable String writer,
            ServerProfile reader,
            Predicate<ServerProfile> isAdvisable) {
        // Redis 8.0 writes the format of 7.4, but replicates commands that 7.4 lacks.
        boolean redis8 = writer != null && writer.startsWith("Redis 8.");
        String advice = Stream.of(ServerProfile.values())
                .sorted(Comparator.comparing(profile -> redis8 && profile != ServerProfile.REDIS_8_8))
                .filter(profile -> profile != reader && reads(profile, header, type) && isAdvisable.test(profile))
                .findFirst()
                .map(VersionAdvice::select)
                .orElse("no ServerVersion reads it");
        return writer == null ? advice : "written by " + writer + "; " + advice;
    }

    private static boolean reads(ServerProfile profile, RdbHeader header, int type) {
        RdbDialect dialect = profile.rdbDialect();
        return dialect.hasValkeyMagic() == header.valkey()
                && new RdbCompatibility(profile, false, false, ModuleTypes.NONE).acceptsFile(header)
                && (RdbValueReader.hasType(dialect, type)
                        || (type == RdbFormat.OPCODE_KEY_META && dialect.hasKeyMetadata())
                        || (type == RdbFormat.OPCODE_SLOT_IMPORT && dialect.hasSlotImports()));
    }

    /**
     * Returns a sentence part that recommends the oldest other version that passes the test, preferably of the same
     * server. It is empty if there is none.
     */
    public static String forCommands(ServerProfile own, Predicate<ServerProfile> runsAll) {
        return Stream.of(ServerProfile.values())
                .sorted(Comparator.comparing(other -> other.isValkey() != own.isValkey()))
                .filter(other -> other != own && runsAll.test(other))
                .findFirst()
                .map(other -> " (" + select(other) + ")")
                .orElse("");
    }

    /** Returns the instruction to use a profile, for the builder, the system property and the command line. */
    public static String select(ServerProfile profile) {
        return "select ServerVersion." + profile.name() + ", -Dclusterjar.version=" + profile.id()
                + " or --server-version " + profile.id();
    }

    /** Adapts each {@link #select} in a text to an edge machine, which ignores the system property. */
    public static String forEdge(String text) {
        return text.replaceAll("select (ServerVersion\\.\\w+), -Dclusterjar\\.version=\\S+", "set version($1)");
    }
}
