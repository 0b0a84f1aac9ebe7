package io.clusterjar.config;

import java.util.List;

/**
 * A {@code rename-command} directive.
 *
 * @param from the original command name
 * @param to the new name, or empty if the command is disabled
 */
public record Renaming(String from, String to) {
    /** Parses {@code CONFIG other-name} or {@code CONFIG ""}. */
    static Renaming of(String line) {
        List<String> words = ConfigText.words(line);
        if (words.size() != 2) {
            throw new IllegalArgumentException(
                    "rename-command=" + line + " must be a command followed by its new name, such as CONFIG \"\"");
        }
        return new Renaming(words.get(0), words.get(1).equals("\"\"") ? "" : words.get(1));
    }

    /** Returns the name of a command after applying the renames in order, or an empty string if it is disabled. */
    public static String nameOf(String command, List<Renaming> all) {
        String name = command;
        for (Renaming renaming : all) {
            if (renaming.from.equalsIgnoreCase(name)) {
                name = renaming.to;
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
