package io.clusterjar.lua;

/** Aborts a script. {@code pcall} cannot catch it. */
public final class ScriptAbortedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ScriptAbortedException(String reason) {
        super(reason, null, false, false);
    }
}
