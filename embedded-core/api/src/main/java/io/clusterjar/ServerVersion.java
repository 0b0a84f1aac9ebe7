package io.clusterjar;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;

/**
 * The server that embedded nodes emulate. The version determines the commands and their options, the parameters and
 * their defaults, the identity in {@code HELLO} and {@code INFO}, and the format of files and replication.
 *
 * <pre>{@code
 * EmbeddedCluster cluster = EmbeddedCluster.builder().version(ServerVersion.VALKEY_9_1).start();
 * }</pre>
 *
 * <p>Unless the builder sets a version, the system property {@value #PROPERTY} or the environment variable
 * {@code CLUSTERJAR_VERSION} selects it. For example, {@code mvn test -Dclusterjar.version=valkey-9.1} runs a whole
 * suite on Valkey 9.1. The default is {@link #REDIS_7_2}.
 *
 * <p>No version includes modules. {@link DeploymentBuilder#modules} adds them to any version.
 *
 * @since 0.1.0
 */
public enum ServerVersion {
    /** Redis 7.2, the default. */
    REDIS_7_2("redis-7.2"),
    /** Redis 7.4, which adds hash-field expiry. */
    REDIS_7_4("redis-7.4"),
    /** Redis 8.8. Its {@linkplain RedisModule modules} are loaded only on request. */
    REDIS_8_8("redis-8.8"),
    /** Valkey 8.1. */
    VALKEY_8_1("valkey-8.1"),
    /** Valkey 9.1. */
    VALKEY_9_1("valkey-9.1");

    /** The system property that selects the default version. Its value is read by {@link #parse}. */
    public static final String PROPERTY = "clusterjar.version";

    private final String id;

    ServerVersion(String id) {
        this.id = id;
    }

    /**
     * Returns the version with this {@link #id} or constant name, ignoring case: {@code valkey-9.1} or
     * {@code VALKEY_9_1}.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the known names
     */
    public static ServerVersion parse(String name) {
        String wanted = Objects.requireNonNull(name, "name").strip().toLowerCase(Locale.ROOT);
        for (ServerVersion version : values()) {
            if (version.id.equals(wanted) || version.name().equalsIgnoreCase(wanted)) {
                return version;
            }
        }
        throw new IllegalArgumentException("version=" + name + " is not one of "
                + Arrays.stream(values()).map(ServerVersion::id).toList());
    }

    /** Returns the name in properties and on the command line, such as {@code valkey-9.1}. */
    public String id() {
        return id;
    }
}
