package io.clusterjar.engine.config;

import java.util.List;

/**
 * A {@code rename-command} directive.
 *
 * @param from the original command name
 * @param to the new name, or empty if the command is disabled
 */
public record CommandRename(String from, String to) {
    /** Parses {@code CONFIG other-name} or {@code CONFIG ""}. */
    static CommandRename of(String line) {
        List<String> args = ConfigValueCodec.splitArgs(line);
        if (args.size() != 2) {
            throw new IllegalArgumentException(
                    "rename-command=" + line + " must be a command followed by its new name, such as CONFIG \"\"");
        }
        return new CommandRename(args.get(0), args.get(1).equals("\"\"") ? "" : args.get(1));
    }

    /** Returns the name of a command after applying the renames in order, or an empty string if it is disabled. */
    public static String nameOf(String command, List<CommandRename> renames) {
        String name = command;
        for (CommandRename rename : renames) {
            if (rename.from.equalsIgnoreCase(name)) {
                name = rename.to;
            }
        }
        return name;
    }

    /** Returns the directive's arguments in configuration file syntax. */
    @Override
    public String toString() {
        return from + " " + (to.isEmpty() ? "\"\"" : to);
    }
}
