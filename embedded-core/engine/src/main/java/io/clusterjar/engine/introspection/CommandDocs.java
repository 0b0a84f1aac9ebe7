package io.clusterjar.engine.introspection;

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
final class CommandDocs {
    private static final String RESOURCE = "commands.tsv";
    private static final int FIELDS = 10;
    private static final int MAX_FIELDS = FIELDS + 2;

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

    private static final Doc UNKNOWN = new Doc("", "", "", "", "", List.of(), List.of(), "", "", List.of(), List.of());

    private @Nullable Map<String, Doc> docs;

    /** Returns the documentation for a full command name. */
    Doc of(String name) {
        Map<String, Doc> loaded = docs;
        if (loaded == null) {
            loaded = load();
            docs = loaded;
        }
        return loaded.getOrDefault(name, UNKNOWN);
    }

    private static Map<String, Doc> load() {
        Map<String, Doc> docs = new HashMap<>(1024);
        try (InputStream in = CommandDocs.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new AssertionError("resource=" + RESOURCE + " is missing");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (!line.startsWith("#")) {
                    List<String> fields = split(line, '\t');
                    if (fields.size() < FIELDS || fields.size() > MAX_FIELDS) {
                        throw new AssertionError("line=" + line + " has " + fields.size() + " fields");
                    }
                    docs.put(fields.get(0), parseDoc(fields));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return docs;
    }

    private static Doc parseDoc(List<String> fields) {
        return new Doc(
                fields.get(1),
                fields.get(2),
                fields.get(3),
                fields.get(4),
                fields.get(5),
                splitOnSpaces(fields.get(6)),
                splitOnSpaces(fields.get(7)),
                fields.get(8),
                fields.get(9),
                fields.size() > FIELDS ? notes(fields.get(FIELDS)) : List.of(),
                fields.size() > FIELDS + 1 ? notes(fields.get(FIELDS + 1)) : List.of());
    }

    private static List<Note> notes(String text) {
        List<Note> notes = new ArrayList<>();
        if (!text.isEmpty()) {
            for (String note : split(text, '~')) {
                int space = note.indexOf(' ');
                notes.add(new Note(note.substring(0, space), note.substring(space + 1)));
            }
        }
        return notes;
    }

    private static List<String> splitOnSpaces(String text) {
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
