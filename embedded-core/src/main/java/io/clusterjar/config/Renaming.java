package io.clusterjar.config;

import java.util.List;

/**
 * What a {@code rename-command} line says.
 *
 * @param from the command
 * @param to what clients call it from now on; empty when they cannot call it any more
 */
public record Renaming(String from, String to) {
    /** Reads {@code CONFIG other-name}, or {@code CONFIG ""}. */
    static Renaming of(String line) {
        List<String> words = ConfigText.words(line);
        if (words.size() != 2) {
            throw new IllegalArgumentException(
                    "rename-command=" + line + " must be a command followed by its new name, such as CONFIG \"\"");
        }
        return new Renaming(words.get(0), words.get(1).equals("\"\"") ? "" : words.get(1));
    }

    /** What clients call {@code command} after all of these; empty when they cannot call it. */
    public static String nameOf(String command, List<Renaming> all) {
        String name = command;
        for (Renaming renaming : all) {
            if (renaming.from.equalsIgnoreCase(name)) {
                name = renaming.to;
            }
        }
        return name;
    }

    /** As it stands in a file. */
    @Override
    public String toString() {
        return from + " " + (to.isEmpty() ? "\"\"" : to);
    }
}
