package io.clusterjar.cli.api;

import io.clusterjar.cli.support.CommandException;

/** Thrown if the control API answers with an error status. */
public final class ApiException extends CommandException {
    private static final long serialVersionUID = 1L;

    private final int status;

    ApiException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }
}
