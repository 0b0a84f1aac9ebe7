package io.clusterjar.engine.command;

/** An entry of the command table. Each command group declares its entries as an enum. */
public interface CommandDefinition {
    CommandSpec spec();

    default CommandTrait trait() {
        return CommandTrait.NONE;
    }

    /** Returns the rule that selects the arguments to redact. */
    default Redaction redaction() {
        return Redaction.NONE;
    }
}
