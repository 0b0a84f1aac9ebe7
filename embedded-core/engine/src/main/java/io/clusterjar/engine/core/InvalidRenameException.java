package io.clusterjar.engine.core;

import io.clusterjar.engine.config.CommandRename;

/** Thrown for an invalid {@code rename-command} directive. */
public final class InvalidRenameException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient CommandRename renaming;
    private final String reason;

    InvalidRenameException(CommandRename renaming, String reason) {
        super("rename-command " + renaming + ": " + reason);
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
