package io.clusterjar.engine.persistence.aof;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if an AOF cannot be loaded. The message uses Redis' wording and gives the file and, if known, the byte offset.
 */
public final class CorruptAofException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean damage;

    public CorruptAofException(String message) {
        this(message, null, true);
    }

    CorruptAofException(String message, Throwable cause) {
        this(message, cause, true);
    }

    CorruptAofException(String message, @Nullable Throwable cause, boolean damage) {
        super(message, cause);
        this.damage = damage;
    }

    /** Returns the exception for files that may load with another version, configuration or heap size. */
    public static CorruptAofException refusal(String message) {
        return new CorruptAofException(message, null, false);
    }

    /** Returns true if a file is known to be missing or damaged, so that no other setting would load it. */
    public boolean isDamage() {
        return damage;
    }
}
