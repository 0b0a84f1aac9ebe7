package io.clusterjar.frameworks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Parses Redis parameters of the form {@code name=value}. */
public final class RedisParameters {
    private RedisParameters() {}

    /**
     * Trims both parts and converts names to lower case. The values of a repeated {@code user} or
     * {@code rename-command} are joined with line feeds.
     *
     * @param label the setting as the user typed it
     * @param lastWins whether other names may repeat, as on a command line
     * @throws IllegalArgumentException if a line is malformed, or a name must not repeat
     */
    public static Map<String, String> parse(String label, List<String> lines, boolean lastWins) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String line : lines) {
            int equals = line.indexOf('=');
            String name = line.substring(0, Math.max(0, equals)).strip().toLowerCase(Locale.ROOT);
            if (name.isEmpty()) {
                throw new IllegalArgumentException(label + "=\"" + line + "\" must have the form \"name=value\"");
            }
            String value = line.substring(equals + 1).strip();
            String previous = parameters.put(name, value);
            if (previous != null && (name.equals("user") || name.equals("rename-command"))) {
                parameters.put(name, previous + "\n" + value);
            } else if (previous != null && !lastWins) {
                throw new IllegalArgumentException(label + " sets " + name + " twice");
            }
        }
        return parameters;
    }
}
