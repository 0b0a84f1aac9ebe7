package io.clusterjar.internal.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a setting from a system property, or else from an environment variable, which all build tools forward. */
public final class SystemSettings {
    private SystemSettings() {}

    /**
     * Returns the value, or null. A blank value counts as unset, because build tools forward undefined properties as
     * blank.
     */
    public static @Nullable String find(String property) {
        String value = blankToNull(System.getProperty(property));
        return value != null ? value : find(property, System.getenv());
    }

    private static @Nullable String blankToNull(@Nullable String value) {
        return value == null || value.isBlank() ? null : value;
    }

    /** Looks up the variable for a property: {@code CLUSTERJAR_REDIS_SERVER} for {@code clusterjar.redis-server}. */
    public static @Nullable String find(String property, Map<String, String> environment) {
        return blankToNull(environment.get(property.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_")));
    }

    /** Parses the value as an enum constant, ignoring case. */
    public static <E extends Enum<E>> E findEnum(String property, E defaultValue) {
        String value = find(property);
        if (value == null) {
            return defaultValue;
        }
        List<E> constants = Arrays.asList(defaultValue.getDeclaringClass().getEnumConstants());
        return constants.stream()
                .filter(constant -> constant.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(property + "=" + value + " is not one of "
                        + constants.stream()
                                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                                .toList()));
    }
}
