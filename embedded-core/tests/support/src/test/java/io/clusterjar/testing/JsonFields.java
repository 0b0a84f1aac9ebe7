package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The fields and types of JSON output that programs read. A file lists them as {@code <field> :: <type>...}. */
public final class JsonFields {
    private static final String SEPARATOR = " ::";

    /** Each field on its own, and with each of its types. */
    private final Set<String> entries = new TreeSet<>();

    /** Adds a field. The type has no spaces, and is empty if it is unknown because the value was null. */
    public void add(String field, String type) {
        entries.add(field + SEPARATOR);
        entries.add((field + SEPARATOR + " " + type).strip());
    }

    /** Asserts that the file lists exactly these fields and types. The failure shows the lines that it lacks. */
    public void assertMatches(Path file) throws IOException {
        JsonFields listed = new JsonFields();
        for (String line : Files.readAllLines(file)) {
            if (!line.startsWith("#")) {
                String[] sides = line.split(SEPARATOR, 2);
                Stream.of(sides[1].split(" ")).forEach(type -> listed.add(sides[0], type));
            }
        }
        assertThat(listed.without(this))
                .as("fields of %s that are gone or have another type, which breaks the programs that read them", file)
                .isEmpty();
        assertThat(without(listed)).as("new lines for %s", file).isEmpty();
    }

    private List<String> without(JsonFields other) {
        return entries.stream().filter(entry -> !other.entries.contains(entry)).toList();
    }
}
