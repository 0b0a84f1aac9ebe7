package io.clusterjar.command;

/** An entry of the command table. Each command group declares its entries as an enum. */
public interface CommandRow {
    CommandSpec spec();

    default CommandTrait trait() {
        return CommandTrait.NONE;
    }

    /** Returns the rule that selects the arguments to redact. */
    default Secrets secrets() {
        return Secrets.NONE;
    }
}
