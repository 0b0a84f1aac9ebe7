package io.clusterjar.engine.profile;

/** An RDB format that can be written: its magic, its version and what it can encode. */
public enum RdbDialect {
    REDIS_7_0("REDIS0010", 10),
    REDIS_7_2("REDIS0011", 11);

    private final String magic;
    private final int version;

    RdbDialect(String magic, int version) {
        this.magic = magic;
        this.version = version;
    }

    /** Returns the first nine bytes of a file. */
    public String magic() {
        return magic;
    }

    /** Returns the version in the footer of a {@code DUMP} payload. */
    public int version() {
        return version;
    }

    /** Returns true if a set can be stored as a listpack. Otherwise it is written member by member. */
    public boolean hasListpackSets() {
        return version >= 11;
    }

    /** Returns true if the active times of stream consumers are stored. Otherwise they are lost. */
    public boolean hasConsumerActiveTimes() {
        return version >= 11;
    }
}
