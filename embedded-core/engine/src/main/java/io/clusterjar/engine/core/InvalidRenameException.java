package io.clusterjar.engine.core;

import io.clusterjar.engine.config.CommandRename;

/** Thrown for an invalid {@code rename-command} directive. */
public final class InvalidRenameException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient CommandRename renaming;
    private final String reason;

    /** The location is {@code file:line} or empty. The new name from a file is omitted, because it may be secret. */
    InvalidRenameException(CommandRename renaming, String location, String reason) {
        super((location.isEmpty() ? "rename-command " + renaming : location + ": rename-command " + renaming.from())
                + ": " + reason);
        this.renaming = renaming;
        this.reason = reason;
    }

    public CommandRename renaming() {
        return renaming;
    }

    /** Returns Redis' error text. */
    public String reason() {
        return reason;
    }
}
