package io.clusterjar.engine.introspection;

import io.clusterjar.engine.command.CommandSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The documentation that {@code COMMAND DOCS} and {@code COMMAND INFO} report: versions, complexity, arguments and
 * tips. Parsed from the command catalogue on first use, because most nodes never need it.
 */
final class CommandDocs {
    /** A history entry (the subject is a version) or a key specification note (the subject is its index). */
    record Note(String subject, String text) {}

    /** The documentation of one command. An empty string means unknown. */
    record Doc(
            String since,
            String group,
            String complexity,
            String deprecatedSince,
            String replacedBy,
            List<String> docFlags,
            List<String> tips,
            String summary,
            String argumentText,
            List<Note> history,
            List<Note> keyNotes) {

        /** Parses the arguments on every call. */
        List<CommandArgument> arguments() {
            return CommandArgument.parse(argumentText);
        }

        @Nullable
        String keyNote(int index) {
            for (Note note : keyNotes) {
                if (note.subject().equals(Integer.toString(index))) {
                    return note.text();
                }
            }
            return null;
        }
    }

    private final Map<CommandSpec, Doc> parsed = new HashMap<>();

    Doc of(CommandSpec spec) {
        return parsed.computeIfAbsent(spec, CommandDocs::parse);
    }

    private static Doc parse(CommandSpec spec) {
        List<String> lines = new ArrayList<>(spec.documentation());
        Doc doc = new Doc(
                takeText(lines, "since"),
                takeText(lines, "group"),
                takeText(lines, "complexity"),
                takeText(lines, "deprecated_since"),
                takeText(lines, "replaced_by"),
                takeWords(lines, "doc_flags"),
                takeWords(lines, "tips"),
                takeText(lines, "summary"),
                takeText(lines, "arguments"),
                takeNotes(lines, "history"),
                takeNotes(lines, "key_note"));
        if (!lines.isEmpty()) {
            throw new AssertionError("command=" + spec + " has unknown or repeated fields: " + lines);
        }
        return doc;
    }

    /** Removes the first line of a field and returns its value, or an empty string if there is none. */
    private static String takeText(List<String> lines, String field) {
        String prefix = field + ": ";
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(prefix)) {
                return lines.remove(i).substring(prefix.length());
            }
        }
        return "";
    }

    private static List<String> takeWords(List<String> lines, String field) {
        String text = takeText(lines, field);
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    private static List<Note> takeNotes(List<String> lines, String field) {
        List<Note> notes = new ArrayList<>();
        for (String note = takeText(lines, field); !note.isEmpty(); note = takeText(lines, field)) {
            int space = note.indexOf(' ');
            notes.add(space < 0 ? new Note(note, "") : new Note(note.substring(0, space), note.substring(space + 1)));
        }
        return notes;
    }
}
