package io.clusterjar.engine.core;

/** Lets subsystems install a {@link CommandCheck} and report changes of the state that it depends on. */
public final class NodeConditions {
    private final CommandChecks checks;
    private final Expiry expiry;

    NodeConditions(CommandChecks checks, Expiry expiry) {
        this.checks = checks;
        this.expiry = expiry;
    }

    /** Sets or replaces the check of a stage. */
    public void setCheck(CommandCheck.Stage stage, CommandCheck check) {
        checks.set(stage, check);
    }

    /** Must be called when state that a check depends on changes, such as the role or a persistence error. */
    public void refresh() {
        checks.refresh();
        expiry.refresh();
    }
}
