package io.clusterjar.engine.command;

/**
 * The result of a command handler. Handlers obtain it from {@link Reply} or {@link Call}, so a code path that forgets
 * to reply does not compile.
 */
public final class CallOutcome {
    static final CallOutcome REPLIED = new CallOutcome("REPLIED");

    private final String name;

    private CallOutcome(String name) {
        this.name = name;
    }

    /** Creates an outcome other than a reply. For use by the engine only. */
    public static CallOutcome internal(String name) {
        return new CallOutcome(name);
    }

    @Override
    public String toString() {
        return name;
    }
}
