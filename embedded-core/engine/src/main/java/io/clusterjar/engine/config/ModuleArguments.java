package io.clusterjar.engine.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a {@code loadmodule} directive, with which Redis Stack configures a module. Each sets the
 * {@link ModuleParameter} that replaces it in Redis 8. Not modified after construction.
 */
final class ModuleArguments {
    private static final String PASSWORD = "OSS_GLOBAL_PASSWORD";
    private static final String TUNING = "performance tuning for Redis' module";

    /** The arguments of Search that have no parameter and no value. */
    private static final Set<String> SEARCH_SWITCHES =
            Set.of("CONCURRENT_WRITE_MODE", "FORK_GC_CLEAN_NUMERIC_EMPTY_NODES", "SAFEMODE");

    /** The arguments of Search that have no parameter, but a value. */
    private static final Set<String> SEARCH_TUNING = Set.of(
            "_FORK_GC_CLEAN_NUMERIC_EMPTY_NODES",
            "GC_POLICY",
            "INDEX_THREADS",
            "MT_MODE",
            "PARTITIONS",
            "WORKER_THREADS");

    private final KnownModule module;
    private final String path;
    private final Map<ModuleParameter, String> values = new LinkedHashMap<>();
    private final Map<String, String> skipped = new LinkedHashMap<>();
    private final List<String> applied = new ArrayList<>();

    /** @throws IllegalArgumentException if an argument is unknown, or its value is missing or invalid */
    ModuleArguments(KnownModule module, String path, List<String> words, List<ModuleParameter> parameters) {
        this.module = module;
        this.path = path;
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            ModuleParameter parameter = find(word, parameters);
            if (parameter != null) {
                apply(word, parameter, rest);
            } else {
                skip(word, rest, parameters);
            }
        }
    }

    /** Returns the normalized value of each parameter that an argument sets. */
    Map<ModuleParameter, String> values() {
        return Collections.unmodifiableMap(values);
    }

    /** Returns a description and the reason for each argument that sets nothing. It contains no value. */
    Map<String, String> skipped() {
        return Collections.unmodifiableMap(skipped);
    }

    /** Returns the words that set parameters, and so never a password. */
    List<String> applied() {
        return Collections.unmodifiableList(applied);
    }

    private static @Nullable ModuleParameter find(String word, List<ModuleParameter> parameters) {
        return parameters.stream()
                .filter(parameter -> parameter.hasArgument(word.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElse(null);
    }

    private void apply(String word, ModuleParameter parameter, Deque<String> rest) {
        applied.add(word);
        String value;
        if (parameter.isFlag()) {
            value = rest.isEmpty() ? null : toFlag(rest.element());
            if (value == null) {
                value = "yes"; // a switch such as NOGC
            } else {
                applied.add(rest.remove());
            }
        } else {
            value = valueOf(word, rest);
            applied.add(value);
        }
        try {
            values.put(parameter, parameter.normalizeArgument(value));
        } catch (InvalidConfigException e) {
            throw refusal(word + "=" + value + ": " + e.reason());
        }
    }

    private static @Nullable String toFlag(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "1" -> "yes";
            case "false", "no", "0" -> "no";
            default -> null;
        };
    }

    private void skip(String word, Deque<String> rest, List<ModuleParameter> parameters) {
        String key = word.split("=", 2)[0];
        String name = word.toUpperCase(Locale.ROOT);
        String reason = TUNING;
        if (name.equals(PASSWORD) && (module == KnownModule.SEARCH || module == KnownModule.TIMESERIES)) {
            valueOf(word, rest);
            reason = "the shards log in with masteruser and masterauth";
        } else if (module == KnownModule.SEARCH && SEARCH_TUNING.contains(name)) {
            valueOf(word, rest);
        } else if (module == KnownModule.TIMESERIES && find(key, parameters) != null) {
            // The manual of Redis Stack's image shows RETENTION_POLICY=20, which is not the module's syntax.
            reason = "separate the value with a space instead of =";
        } else if (module != KnownModule.SEARCH || !SEARCH_SWITCHES.contains(name)) {
            throw refusal("the argument " + key + " is not supported"
                    + (parameters.isEmpty()
                            ? ""
                            : "; set the module's " + module.parameterPatterns() + " parameters instead"));
        }
        skipped.put("the argument " + key + " of loadmodule " + path, reason);
    }

    private String valueOf(String word, Deque<String> rest) {
        if (rest.isEmpty()) {
            throw refusal("the argument " + word + " needs a value");
        }
        return rest.remove();
    }

    private IllegalArgumentException refusal(String problem) {
        return new IllegalArgumentException("loadmodule " + path + ": " + problem);
    }
}
