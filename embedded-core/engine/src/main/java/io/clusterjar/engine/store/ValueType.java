package io.clusterjar.engine.store;

/** The Redis data types. Checkpoints contain the ordinals, in four bits, so a new type must be added at the end. */
public enum ValueType {
    STRING("string"),
    LIST("list"),
    SET("set"),
    ZSET("zset"),
    HASH("hash"),
    STREAM("stream"),
    ARRAY("array"),
    /** Any {@link ModuleType}. */
    MODULE("module");

    private final String label;

    ValueType(String label) {
        this.label = label;
    }

    /** Returns the name that {@code TYPE} replies with, unless the type is {@link #MODULE}. */
    public String label() {
        return label;
    }
}
