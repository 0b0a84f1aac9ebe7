package io.clusterjar.durability;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The options of an example, which the test passes in the form {@code --name=value}. */
final class Flags {
    private final Map<String, String> values = new HashMap<>();

    Flags(String... arguments) {
        for (String argument : arguments) {
            if (argument.startsWith("--")) {
                List<String> parts = List.of(argument.substring(2).split("=", 2));
                values.put(parts.get(0), parts.get(1));
            }
        }
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    String get(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }
}
