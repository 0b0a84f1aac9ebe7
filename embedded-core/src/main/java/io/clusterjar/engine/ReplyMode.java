package io.clusterjar.engine;

/** Whether a client wants to hear replies: {@code CLIENT REPLY}. */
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

    /** As at first; but who wanted no reply to the command that runs gets none, though it is {@code RESET}. */
    void reset() {
        off = false;
        skipNext = false;
    }

    /** No replies until {@link #on()}. */
    public void off() {
        off = true;
    }

    /** No reply to the next command. */
    public void skipNext() {
        skipNext = !off;
    }

    /** Whether the reply to the command that runs is thrown away. */
    boolean isMute() {
        return off || skip;
    }

    void endOfCommand() {
        skip = skipNext;
        skipNext = false;
    }
}
