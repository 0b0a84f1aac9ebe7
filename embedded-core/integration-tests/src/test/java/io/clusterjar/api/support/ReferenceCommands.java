package io.clusterjar.api.support;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The command table of Redis 7.2, read from {@code commands.tsv}. Tests compare the node's command metadata with it.
 */
public final class ReferenceCommands {
    /** The groups of data commands. */
    public static final Set<String> DATA_GROUPS =
            Set.of("string", "bitmap", "hash", "list", "set", "sorted_set", "geo", "hyperloglog", "stream", "generic");

    private static final int FIELDS = 13;

    private ReferenceCommands() {}

    /**
     * One command or subcommand.
     *
     * @param keySpecs each in the form {@code idx:1/range(last=0,step=1,limit=0)/RW+INSERT}, with sorted flags
     */
    public record Row(
            String name,
            String group,
            int arity,
            int firstKey,
            int lastKey,
            int keyStep,
            Set<String> flags,
            Set<String> categories,
            String since,
            String deprecatedSince,
            List<String> keySpecs,
            Set<String> tips,
            Set<String> docFlags) {

        boolean isData() {
            return DATA_GROUPS.contains(group);
        }

        public boolean isSubcommand() {
            return name.indexOf('|') >= 0;
        }

        /** Returns the name as request arguments. */
        public List<String> nameArgs() {
            return List.of(name.split("\\|"));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    public static List<Row> all() {
        List<Row> rows = new ArrayList<>();
        try (InputStream in = ReferenceCommands.class.getResourceAsStream("commands.tsv");
                BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            reader.lines().filter(line -> !line.startsWith("#")).forEach(line -> rows.add(row(line)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }

    public static List<Row> dataCommands() {
        return all().stream().filter(Row::isData).toList();
    }

    private static Row row(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELDS) {
            throw new AssertionError(fields.length + " fields in: " + line);
        }
        return new Row(
                fields[0],
                fields[1],
                Integer.parseInt(fields[2]),
                Integer.parseInt(fields[3]),
                Integer.parseInt(fields[4]),
                Integer.parseInt(fields[5]),
                split(fields[6], " "),
                split(fields[7], " "),
                fields[8],
                fields[9],
                keySpecs(fields[10]),
                split(fields[11], " "),
                split(fields[12], " "));
    }

    private static List<String> keySpecs(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(";")).map(ReferenceCommands::keySpec).toList();
    }

    /** Returns the key specification with sorted flags. */
    private static String keySpec(String text) {
        int slash = text.lastIndexOf('/');
        return text.substring(0, slash + 1)
                + String.join("+", split(text.substring(slash + 1).replace('+', ' '), " "));
    }

    private static Set<String> split(String text, String separator) {
        return text.isEmpty() ? Set.of() : new TreeSet<>(List.of(text.split(separator)));
    }
}
