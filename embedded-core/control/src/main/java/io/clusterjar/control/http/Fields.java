package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Validates the fields of a request. Every error names its field. */
public final class Fields {
    /** The length of a key, pattern, name or reply. It keeps the generated Java within the compiler's limits. */
    public static final int MAX_TEXT_CHARS = 4096;

    /** The length of a fault or plan in the text form. It must fit into one Java string literal. */
    public static final int MAX_PLAN_CHARS = 20_000;

    /** The number of elements of a list. */
    public static final int MAX_ELEMENTS = 1024;

    /** The highest speed of the clock. */
    public static final int MAX_SPEED = 10_000;

    private Fields() {}

    /** Returns the names of the fields of a request record that are not null. */
    public static List<String> present(Object request) {
        JsonNode tree = Json.tree(request);
        return tree.properties().stream()
                .filter(field -> !field.getValue().isNull())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Rejects all other fields of a request.
     *
     * @param selector the field that selects the variant, such as {@code kind}; it is always allowed
     */
    public static void allowOnly(Object request, String selector, Enum<?> variant, List<String> allowed) {
        for (String field : present(request)) {
            if (!field.equals(selector) && !allowed.contains(field)) {
                throw notApplicable(field, Json.name(variant) + ", which takes " + mention(allowed));
            }
        }
    }

    /** Returns the names of fields as a message mentions them after its start. */
    public static String mention(List<String> fields) {
        return fields.isEmpty() ? "no other field" : "`" + String.join("`, `", fields) + "`";
    }

    /** Returns the 400 error for a field that has no meaning in this request. */
    public static ApiException notApplicable(String field, String subject) {
        return new ApiException(400, "inapplicable-field", field + " does not apply to " + subject, field);
    }

    /** Returns the one of the alternative fields that is set, if any, or throws if several are. */
    public static Optional<String> atMostOne(Object request, String prefix, List<String> alternatives) {
        List<String> given =
                present(request).stream().filter(alternatives::contains).toList();
        if (given.size() > 1) {
            String field = prefix + given.get(1);
            throw ApiException.invalid(
                    field, field + " cannot be combined with " + mention(List.of(prefix + given.get(0))));
        }
        return given.stream().findFirst();
    }

    /** Returns the value of an optional flag. */
    public static boolean isTrue(@Nullable Boolean flag) {
        return flag != null && flag;
    }

    /** Returns a text of at most {@link #MAX_TEXT_CHARS} characters. */
    public static String text(String field, String value) {
        return text(field, value, MAX_TEXT_CHARS);
    }

    public static String text(String field, String value, int maxChars) {
        if (value.length() > maxChars) {
            throw ApiException.invalid(
                    field, field + " has " + value.length() + " characters; the limit is " + maxChars);
        }
        return value;
    }

    /** Converts a required list of 1 to {@link #MAX_ELEMENTS} elements, and removes duplicates. */
    public static <V, T> List<T> list(String field, @Nullable List<V> values, Function<V, T> convert) {
        List<V> given = ApiException.require(values, field);
        if (given.isEmpty() || given.size() > MAX_ELEMENTS) {
            throw ApiException.invalid(
                    field, field + " has " + given.size() + " elements; it must have 1 to " + MAX_ELEMENTS);
        }
        return given.stream().distinct().map(convert).distinct().toList();
    }

    /** Returns a required integer within inclusive bounds. */
    public static long between(String field, @Nullable Number value, long min, long max) {
        long number = ApiException.require(value, field).longValue();
        if (number < min || number > max) {
            String range = max == Long.MAX_VALUE ? "at least " + min : "between " + min + " and " + max;
            throw ApiException.invalid(field, field + "=" + number + " must be " + range);
        }
        return number;
    }

    /** Returns a required number above 0 and up to {@code max}. */
    public static double factor(String field, @Nullable Double value, int max) {
        double number = ApiException.require(value, field);
        if (number <= 0 || number > max) {
            throw ApiException.invalid(field, field + "=" + number + " must be greater than 0 and at most " + max);
        }
        return number;
    }

    /** Returns a required duration of at least one millisecond. */
    public static Duration positive(String field, @Nullable Duration value) {
        Duration duration = ApiException.require(value, field);
        if (duration.toMillis() < 1) {
            throw ApiException.invalid(field, field + "=" + Durations.cli(duration) + " must be at least 1ms");
        }
        return duration;
    }

    /** Calls the Java API, and attributes an argument that it rejects to {@code field}. */
    public static <T> T attribute(String field, Supplier<T> call) {
        try {
            return call.get();
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            throw ApiException.invalid(
                    field, message.startsWith(field + "=") ? message : field + " is invalid: " + message);
        }
    }
}
