package io.clusterjar.engine;

import io.clusterjar.config.Renaming;

/** Thrown for an invalid {@code rename-command} directive. */
public final class BadRenaming extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient Renaming renaming;
    private final String reason;

    BadRenaming(Renaming renaming, String reason) {
        super("rename-command " + renaming + ": " + reason);
        this.renaming = renaming;
        this.reason = reason;
    }

    public Renaming renaming() {
        return renaming;
    }

    /** Returns Redis' error text. */
    public String reason() {
        return reason;
    }
}
