package io.clusterjar.engine.catalogue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The documentation that {@code COMMAND DOCS} and {@code COMMAND INFO} report: versions, complexity, arguments and
 * tips. Loaded from a resource on first use, because most nodes never need it.
 */
final class CommandFacts {
    private static final String RESOURCE = "commands.tsv";
    private static final int FIELDS = 10;
    private static final int MOST_FIELDS = FIELDS + 2;

    /** A history entry (the subject is a version) or a key specification note (the subject is its index). */
    record Note(String to, String text) {}

    /** The documentation of one command. An empty string means unknown. */
    record Facts(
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
                if (note.to().equals(Integer.toString(index))) {
                    return note.text();
                }
            }
            return null;
        }
    }

    private static final Facts UNKNOWN =
            new Facts("", "", "", "", "", List.of(), List.of(), "", "", List.of(), List.of());

    private @Nullable Map<String, Facts> facts;

    /** Returns the documentation for a full command name. */
    Facts of(String name) {
        Map<String, Facts> known = facts;
        if (known == null) {
            known = read();
            facts = known;
        }
        return known.getOrDefault(name, UNKNOWN);
    }

    private static Map<String, Facts> read() {
        Map<String, Facts> facts = new HashMap<>(1024);
        try (InputStream in = CommandFacts.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new AssertionError("resource=" + RESOURCE + " is missing");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (!line.startsWith("#")) {
                    List<String> fields = split(line, '\t');
                    if (fields.size() < FIELDS || fields.size() > MOST_FIELDS) {
                        throw new AssertionError("line=" + line + " has " + fields.size() + " fields");
                    }
                    facts.put(fields.get(0), facts(fields));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return facts;
    }

    private static Facts facts(List<String> fields) {
        return new Facts(
                fields.get(1),
                fields.get(2),
                fields.get(3),
                fields.get(4),
                fields.get(5),
                words(fields.get(6)),
                words(fields.get(7)),
                fields.get(8),
                fields.get(9),
                fields.size() > FIELDS ? notes(fields.get(FIELDS)) : List.of(),
                fields.size() > FIELDS + 1 ? notes(fields.get(FIELDS + 1)) : List.of());
    }

    private static List<Note> notes(String text) {
        List<Note> notes = new ArrayList<>();
        if (!text.isEmpty()) {
            for (String note : split(text, '~')) {
                int blank = note.indexOf(' ');
                notes.add(new Note(note.substring(0, blank), note.substring(blank + 1)));
            }
        }
        return notes;
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : split(text, ' ');
    }

    private static List<String> split(String text, char separator) {
        List<String> parts = new ArrayList<>();
        int begin = 0;
        for (int end = text.indexOf(separator); end >= 0; end = text.indexOf(separator, begin)) {
            parts.add(text.substring(begin, end));
            begin = end + 1;
        }
        parts.add(text.substring(begin));
        return parts;
    }
}
