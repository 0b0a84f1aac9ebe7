package io.clusterjar.frameworks;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Parsers for annotation attributes that must be strings. */
public final class AnnotationAttributes {
    private AnnotationAttributes() {}

    /**
     * Parses a duration such as {@code "500ms"}, {@code "15s"}, {@code "5m"} or {@code "1h"}.
     *
     * @param name the attribute name, for the error message
     * @throws IllegalArgumentException if the text is not a duration
     */
    public static Duration duration(String name, String text) {
        return Durations.parse(name, text);
    }

    /**
     * Parses Redis parameters of the form {@code "name=value"}. Trims both parts and converts names to lower case. Only
     * {@code user} and {@code rename-command} may repeat; their values are joined with line feeds.
     *
     * @throws IllegalArgumentException if a line is malformed or another name repeats
     */
    public static Map<String, String> parameters(String attribute, String[] lines) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String line : lines) {
            int equals = line.indexOf('=');
            String name = line.substring(0, Math.max(0, equals)).strip().toLowerCase(Locale.ROOT);
            if (name.isEmpty()) {
                throw new IllegalArgumentException(attribute + "=\"" + line + "\" must have the form \"name=value\"");
            }
            String value = line.substring(equals + 1).strip();
            String previous = parameters.put(name, value);
            if (previous != null && (name.equals("user") || name.equals("rename-command"))) {
                parameters.put(name, previous + "\n" + value);
            } else if (previous != null) {
                throw new IllegalArgumentException(attribute + " sets " + name + " twice");
            }
        }
        return parameters;
    }

    /** Formats a duration for a message, for example {@code 60s}. */
    public static String format(Duration duration) {
        return Durations.format(duration);
    }
}
