package io.clusterjar.frameworks;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.port.time.Durations;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts what a front end holds, such as text or an array, to an option's value. Values can be compared. */
@FunctionalInterface
public interface OptionType<T> {
    OptionType<Integer> INT = (label, raw) ->
            raw instanceof String text ? Integer.valueOf((int) number(label, text, Integer.SIZE)) : (Integer) raw;
    OptionType<Long> LONG =
            (label, raw) -> raw instanceof String text ? Long.valueOf(number(label, text, Long.SIZE)) : (Long) raw;
    OptionType<String> TEXT = as(String.class);
    OptionType<Path> PATH = as(Path.class);
    OptionType<FailoverArguments> FAILOVER = as(FailoverArguments.class);
    OptionType<Boolean> FLAG =
            (label, raw) -> (raw instanceof String text ? truth(label, text) : (Boolean) raw) ? true : null;
    OptionType<List<Integer>> INTS =
            (_, raw) -> Arrays.stream((int[]) raw).boxed().toList();
    OptionType<List<String>> NAMES = (_, raw) -> strings(raw);

    /** Paths or {@code classpath:} locations of files that are read at the start. */
    OptionType<List<String>> FILES = (_, raw) -> strings(raw).isEmpty() ? null : strings(raw);

    OptionType<Duration> DURATION = (label, raw) ->
            raw instanceof String text ? (text.isBlank() ? null : Durations.parse(label, text)) : (Duration) raw;

    OptionType<NodeEngine> ENGINE = (label, raw) -> (NodeEngine) single(label, raw, "engine");

    OptionType<ServerVersion> VERSION = (label, raw) ->
            raw instanceof String id ? ServerVersion.parse(id) : (ServerVersion) single(label, raw, "version");

    /** Constants or comma-separated names. The value has no order and no duplicates, because it is a cache key. */
    OptionType<List<RedisModule>> MODULES = (label, raw) -> {
        List<RedisModule> modules = strings(raw).stream()
                .flatMap(names -> Arrays.stream(names.split(",", -1)))
                .filter(name -> !name.isBlank())
                .flatMap(name -> KnownModule.select(label, name.strip()).stream())
                .map(module -> RedisModule.valueOf(module.name()))
                .distinct()
                .sorted()
                .toList();
        return modules.isEmpty() ? null : modules;
    };

    @SuppressWarnings("unchecked") // front ends pass either lines or a map of strings
    OptionType<Map<String, String>> PARAMETERS = (label, raw) -> raw instanceof String[] lines
            ? RedisParameters.parse(label, List.of(lines), false)
            : (Map<String, String>) raw;

    /**
     * Returns the value, or null if {@code raw} leaves the option unset.
     *
     * @param label the setting as the user typed it
     */
    @Nullable
    T convert(String label, Object raw);

    private static <T> OptionType<T> as(Class<T> type) {
        return (_, raw) -> type.cast(raw);
    }

    private static long number(String label, String text, int bits) {
        if (!text.strip().matches("[-+]?[0-9]+")) {
            throw new IllegalArgumentException(label + "=" + text + " is not a whole number");
        }
        BigInteger number = new BigInteger(text.strip());
        if (number.bitLength() >= bits) {
            throw new IllegalArgumentException(label + "=" + text + " is out of range");
        }
        return number.longValue();
    }

    private static boolean truth(String label, String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw new IllegalArgumentException(label + "=" + text + " is neither true nor false");
        };
    }

    private static List<?> list(Object raw) {
        return raw instanceof Object[] array ? List.of(array) : raw instanceof List<?> list ? list : List.of(raw);
    }

    private static List<String> strings(Object raw) {
        return list(raw).stream().map(Object::toString).toList();
    }

    /** An annotation declares an optional enum constant as an array. */
    private static Object single(String label, Object raw, String noun) {
        if (list(raw).size() != 1) {
            throw new IllegalArgumentException(label + "=" + list(raw) + " must contain at most one " + noun);
        }
        return list(raw).getFirst();
    }
}
