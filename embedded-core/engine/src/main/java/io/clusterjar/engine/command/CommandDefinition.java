package io.clusterjar.engine.command;

import org.jspecify.annotations.Nullable;

/**
 * The ID of a command handler. Each command group declares its IDs as an enum, in the order in which {@code COMMAND}
 * lists them. The metadata is in the {@link CommandCatalogue}.
 */
public interface CommandDefinition {
    /** Returns the command name in upper case, with {@code _} in place of {@code |} and {@code -}. */
    String name();

    /** Returns the command's metadata, or null if the catalogue's server version does not have the command. */
    default @Nullable CommandSpec spec(CommandCatalogue catalogue) {
        return catalogue.find(name());
    }

    default CommandTrait trait() {
        return CommandTrait.NONE;
    }

    /** Returns the rule that selects the arguments to redact. */
    default Redaction redaction() {
        return Redaction.NONE;
    }
}
