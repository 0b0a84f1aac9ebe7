package io.clusterjar.engine.profile;

/**
 * The server version that a node emulates. Each node receives its profile with its configuration and keeps it until it
 * stops, so nodes of different versions can share a JVM.
 *
 * <p>A profile selects the command catalogue, the parameters and the RDB dialect. Every other difference is a
 * {@link Feature}.
 */
public enum ServerProfile {
    REDIS_7_2("redis", "7.2.8"),
    REDIS_7_4("redis", "7.4.7"),
    REDIS_8_8("redis", "8.8.0"),
    VALKEY_8_1("valkey", "8.1.1"),
    VALKEY_9_1("valkey", "9.1.0");

    private final String serverName;
    private final String version;

    ServerProfile(String serverName, String version) {
        this.serverName = serverName;
        this.version = version;
    }

    /** Returns the {@code server} field of {@code HELLO}. */
    public String serverName() {
        return serverName;
    }

    /** Returns the {@code major.minor.patch} version of the server whose behaviour was observed. */
    public String version() {
        return version;
    }

    /** Returns the name in settings and resources, such as {@code valkey-9.1}. */
    public String id() {
        return serverName + "-" + version.substring(0, version.lastIndexOf('.'));
    }

    public boolean isValkey() {
        return serverName.equals("valkey");
    }

    public boolean has(Feature feature) {
        return (feature.profiles() & 1 << ordinal()) != 0;
    }

    /** Returns the format of RDB files and {@code DUMP} payloads. */
    public RdbDialect rdbDialect() {
        return switch (this) {
            case REDIS_7_2, VALKEY_8_1 -> RdbDialect.REDIS_7_2;
            case REDIS_7_4 -> RdbDialect.REDIS_7_4;
            case REDIS_8_8 -> RdbDialect.REDIS_8_8;
            case VALKEY_9_1 -> RdbDialect.VALKEY_9_1;
        };
    }

    /** Returns the format for older peers: {@code MIGRATE} targets, and replicas that reject an RDB. */
    public RdbDialect fallbackRdbDialect() {
        return this == REDIS_7_2 ? RdbDialect.REDIS_7_0 : rdbDialect();
    }

    /** Returns this version's text of an error. */
    public String text(VersionedError error) {
        return error.text(this);
    }
}
