package io.clusterjar.clients.typed;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The arguments for every method of a client's typed interfaces. The text form has one line per method. Each interface
 * has a heading, which also lists the setup commands:
 *
 * <pre>
 *   == HashCommands : HSET k f1 1 f2 2 | SET k2 x
 *   hget              : k f1
 *   hrandfield ?      : k / 2
 *   hexpire &gt;7.4      : k f1
 *   hset(String,Map)  : k f1 v1 f2 v2 &lt;- DEL k
 * </pre>
 *
 * <p>A line applies to all methods of that name; a line with parameter types takes precedence. The words fill the
 * string parameters in order, and an array, list or map takes the remaining ones. The numbers follow the slash, also in
 * order; missing numbers are 1. Additional setup commands follow the arrow. Words such as {@code k} and {@code k2} are
 * keys, which all get the same hash tag.
 *
 * <p>Marks:
 * <ul>
 *   <li>{@code ~}: the reply is unordered.
 *   <li>{@code ?}: the reply cannot be compared.
 *   <li>{@code >8.0}: the command or option was added in that version, after 7.2.
 *   <li>{@code <7.0}: it was removed in that version.
 *   <li>{@code alone}: the call must fail in a cluster, in the client or in the server.
 *   <li>{@code own}: in a cluster, the client computes its own result.
 *   <li>{@code new}: it was added in 7.2, so an older server may fail.
 * </ul>
 */
final class CallTable {
    private static final String TAG = "{t}";

    private final Map<String, Line> lines = new LinkedHashMap<>();
    private final Map<String, List<List<String>>> preparations = new LinkedHashMap<>();
    private final Set<String> unused = new LinkedHashSet<>();

    /**
     * One line of the table.
     *
     * @param before the setup commands
     */
    record Line(List<List<String>> before, List<String> words, List<String> numbers, Set<String> marks) {
        boolean unordered() {
            return marks.contains("~");
        }

        boolean varies() {
            return marks.contains("?");
        }

        boolean standaloneOnly() {
            return marks.contains("alone");
        }

        boolean clientSpecificInCluster() {
            return marks.contains("own");
        }

        boolean isNew() {
            return marks.contains("new");
        }

        /** Returns true if Redis 7.2 does not have the command or option. */
        boolean isUnsupported() {
            return marks.stream().anyMatch(mark -> mark.startsWith(">") || mark.startsWith("<"));
        }
    }

    /** Reads a resource from this package. */
    static CallTable read(String resource) {
        CallTable table = new CallTable();
        try (InputStream in = CallTable.class.getResourceAsStream(resource);
                BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            String heading = "";
            for (String line : reader.lines().toList()) {
                if (line.startsWith("==")) {
                    heading = table.heading(line.substring(2));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    table.add(heading, line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table;
    }

    private String heading(String line) {
        String[] parts = line.split(" : ", 2);
        preparations.put(parts[0].strip(), parts.length == 1 ? List.of() : commands(parts[1]));
        return parts[0].strip();
    }

    private void add(String heading, String line) {
        String[] halves = line.split(" : ", 2);
        String[] head = halves[0].strip().split(" +");
        String[] arrow = (halves.length == 1 ? "" : halves[1]).split("<-", 2);
        String[] slash = arrow[0].split(" / ", 2);
        List<List<String>> before = new ArrayList<>(preparations.get(heading));
        if (arrow.length == 2) {
            before.addAll(commands(arrow[1]));
        }
        Set<String> marks = new LinkedHashSet<>(Arrays.asList(head).subList(1, head.length));
        String name = heading + "." + head[0];
        Line old = lines.put(
                name, new Line(before, words(slash[0]), slash.length == 1 ? List.of() : words(slash[1]), marks));
        if (old != null) {
            throw new AssertionError("two lines for " + name);
        }
        unused.add(name);
    }

    private static List<List<String>> commands(String text) {
        List<List<String>> commands = new ArrayList<>();
        for (String command : text.split("\\|")) {
            commands.add(words(command));
        }
        return commands;
    }

    private static List<String> words(String text) {
        return text.isBlank()
                ? List.of()
                : Arrays.stream(text.strip().split(" +")).map(CallTable::word).toList();
    }

    /** Adds the hash tag to a key, and converts {@code ''} to the empty string. */
    private static String word(String word) {
        return word.matches("k\\d?\\*?") ? TAG + word : word.equals("''") ? "" : word;
    }

    /** Returns the line for a method, or null if there is none. */
    Line find(String heading, Method method) {
        for (String name : List.of(signature(method), method.getName())) {
            String full = heading + "." + name;
            Line line = lines.get(full);
            if (line != null) {
                unused.remove(full);
                return line;
            }
        }
        return null;
    }

    /** Returns the lines that matched no method. */
    Set<String> unused() {
        return unused;
    }

    /**
     * Returns the name and simple parameter types, without type arguments and with {@code String} for {@code byte[]}.
     */
    static String signature(Method method) {
        return method.getName()
                + Arrays.stream(method.getGenericParameterTypes())
                        .map(type -> type.getTypeName()
                                .replaceAll("<.*>", "")
                                .replaceAll("[a-z0-9]+\\.", "")
                                .replaceAll(".*\\$", "")
                                .replace("byte[]", "String"))
                        .collect(Collectors.joining(",", "(", ")"));
    }
}
