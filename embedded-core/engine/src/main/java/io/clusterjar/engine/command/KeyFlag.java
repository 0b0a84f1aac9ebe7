package io.clusterjar.engine.command;

import java.util.List;

/** Key specification flags as bits, named as in {@code COMMAND INFO}. */
public final class KeyFlag {
    /** Reads the value only. */
    public static final int RO = 1;
    /** Reads and modifies the value. */
    public static final int RW = 1 << 1;
    /** Overwrites the value. */
    public static final int OW = 1 << 2;
    /** Deletes the key. */
    public static final int RM = 1 << 3;
    /** Returns or uses the value. */
    public static final int ACCESS = 1 << 4;
    /** Updates existing data in the value. */
    public static final int UPDATE = 1 << 5;
    /** Adds data to the value. */
    public static final int INSERT = 1 << 6;
    /** Removes data from the value. */
    public static final int DELETE = 1 << 7;
    /** Not a key, but routed like one. */
    public static final int NOT_KEY = 1 << 8;
    /** The specification may not find all keys. */
    public static final int INCOMPLETE = 1 << 9;
    /** The actual flags depend on the arguments and can be narrower. */
    public static final int VARIABLE_FLAGS = 1 << 10;

    /** Flag names, indexed by bit position. */
    public static final List<String> NAMES = List.of(
            "RO", "RW", "OW", "RM", "access", "update", "insert", "delete", "not_key", "incomplete", "variable_flags");

    private KeyFlag() {}
}
