package io.clusterjar.control.action;

import io.clusterjar.Endpoint;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the command line of an action. A value is text, a number, a duration, a constant, an endpoint or a list. */
public final class CommandLine {
    private final List<String> words = new ArrayList<>();

    private CommandLine() {}

    /** Starts a command line with a command and its arguments. */
    public static CommandLine of(Object... words) {
        return new CommandLine().arguments(List.of(words));
    }

    /** Appends arguments. */
    public CommandLine arguments(List<?> values) {
        values.forEach(value -> words.add(word(value)));
        return this;
    }

    /** Appends an option, unless its value is null, false or empty. True gives a flag. */
    public CommandLine option(String name, @Nullable Object value) {
        if (value instanceof Boolean flag) {
            words.addAll(flag ? List.of(name) : List.of());
        } else if (value != null && !value.equals(List.of())) {
            String word = word(value);
            words.addAll(word.startsWith("-") ? List.of(name + "=" + word) : List.of(name, word));
        }
        return this;
    }

    /** Returns the line, quoted for a shell. */
    public String text() {
        return Quoting.cli(words);
    }

    private static String word(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(CommandLine::word).collect(Collectors.joining(","));
            case Duration duration -> Durations.cli(duration);
            case Enum<?> constant -> Json.name(constant);
            case Endpoint endpoint -> endpoint.name();
            default -> value.toString();
        };
    }
}
