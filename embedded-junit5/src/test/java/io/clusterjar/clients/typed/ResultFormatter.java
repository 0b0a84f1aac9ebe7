package io.clusterjar.clients.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Formats a client's result as text, including the fields of client-specific types, so that two results can be
 * compared.
 */
final class ResultFormatter {
    private static final int MAX_DEPTH = 8;

    private ResultFormatter() {}

    /** Formats {@code result}. Sets and maps are always sorted; lists only if {@code sorted} is true. */
    static String format(Object result, boolean sorted) {
        return formatValue(result, sorted, 0);
    }

    private static String formatValue(Object value, boolean sorted, int depth) {
        if (value == null || depth > MAX_DEPTH) {
            return "null";
        }
        if (value instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return formatValue(entry.getKey(), sorted, depth + 1) + "="
                    + formatValue(entry.getValue(), sorted, depth + 1);
        }
        if (value instanceof Map<?, ?> map) {
            List<String> parts = new ArrayList<>();
            map.entrySet().forEach(entry -> parts.add(formatValue(entry, sorted, depth)));
            Collections.sort(parts);
            return parts.toString();
        }
        if (value instanceof Collection<?> || value.getClass().isArray()) {
            Object[] all = value instanceof Collection<?> parts ? parts.toArray() : boxed(value);
            List<String> formatted = new ArrayList<>();
            for (Object part : all) {
                formatted.add(formatValue(part, sorted, depth + 1));
            }
            if (sorted || value instanceof java.util.Set<?>) {
                Collections.sort(formatted);
            }
            return formatted.toString();
        }
        String name = value.getClass().getName();
        boolean own = name.startsWith("redis.clients.") || name.startsWith("io.lettuce.");
        if (value instanceof Optional<?> || !own || value instanceof Enum<?>) {
            return value.toString();
        }
        return fields(value, sorted, depth);
    }

    private static Object[] boxed(Object array) {
        Object[] parts = new Object[Array.getLength(array)];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = Array.get(array, i);
        }
        return parts;
    }

    private static String fields(Object value, boolean sorted, int depth) {
        List<String> parts = new ArrayList<>();
        for (Class<?> type = value.getClass(); type != Object.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    try {
                        parts.add(field.getName() + "=" + formatValue(field.get(value), sorted, depth + 1));
                    } catch (IllegalAccessException e) {
                        throw new AssertionError(e);
                    }
                }
            }
        }
        return value.getClass().getSimpleName() + parts;
    }
}
