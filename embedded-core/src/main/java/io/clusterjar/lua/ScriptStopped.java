package io.clusterjar.lua;

/** Aborts a script. {@code pcall} cannot catch it. */
public final class ScriptStopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ScriptStopped(String reason) {
        super(reason, null, false, false);
    }
}
