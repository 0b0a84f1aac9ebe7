package io.clusterjar.engine.core;

/** The {@code CLIENT REPLY} state of a session. */
public final class ReplyMode {
    private boolean off;
    private boolean skip;
    private boolean skipNext;

    ReplyMode() {}

    /** Turns replies on. A {@code SKIP} earlier in the same transaction still applies to the next request. */
    public void on() {
        off = false;
        skip = false;
    }

    /** Restores the default. A preceding {@code SKIP} still suppresses the reply to {@code RESET} itself. */
    void reset() {
        off = false;
        skipNext = false;
    }

    public void off() {
        off = true;
    }

    public void skipNext() {
        skipNext = !off;
    }

    /** Returns true if the reply to the running command is discarded. */
    boolean isMuted() {
        return off || skip;
    }

    void endOfCommand() {
        skip = skipNext;
        skipNext = false;
    }
}
