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
        char[] name = property.toUpperCase(Locale.ROOT).toCharArray();
        for (int i = 0; i < name.length; i++) { // every start calls this, so it compiles no regular expression
            if ((name[i] < 'A' || name[i] > 'Z') && (name[i] < '0' || name[i] > '9')) {
                name[i] = '_';
            }
        }
        return blankToNull(environment.get(new String(name)));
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
