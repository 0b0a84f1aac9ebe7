package io.clusterjar.check;

/**
 * The kind of an {@link Operation}.
 *
 * @since 0.1.0
 */
public enum Kind {
    /**
     * Reads a register ({@code GET}). The result is the value, or empty. If the key is incremented and never set,
     * checkers treat this as {@link #COUNT}, unless their {@link Model} supports both this kind and {@link #INCREMENT}.
     */
    READ("GET"),
    /** Writes a register ({@code SET}). The argument is the value. */
    WRITE("SET"),
    /** Deletes a key ({@code DEL}). */
    DELETE("DEL"),
    /** Increments a counter ({@code INCRBY}). The argument is an integer; the result is the new value. */
    INCREMENT("INCRBY"),
    /** Reads a counter ({@code GET}). An empty result means zero. */
    COUNT("COUNT"),
    /** Adds a member to a set: {@code SADD}. The argument is the member. */
    ADD("SADD"),
    /** Reads a set: {@code SMEMBERS}. The result is its members, in any order. */
    MEMBERS("SMEMBERS"),
    /**
     * Appends to a list: {@code RPUSH}. The argument is the element; the result, if recorded, is the list's new length.
     */
    APPEND("RPUSH"),
    /** Reads a list: {@code LRANGE 0 -1}. The result is its elements in order. */
    ELEMENTS("LRANGE");

    private final String word;

    Kind(String word) {
        this.word = word;
    }

    /** {@return the command name used in the text form of a history} */
    public String word() {
        return word;
    }

    /** {@return true if this kind modifies data} */
    public boolean isWrite() {
        return this == WRITE || this == DELETE || this == INCREMENT || this == ADD || this == APPEND;
    }
}
