package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The decoded path and query of a request. */
record Target(List<String> segments, Map<String, String> query) {
    /** Decodes UTF-8, whether it is percent-encoded or not. Only the query uses {@code +} for a space. */
    static Target parse(byte[] bytes) {
        String target = new String(bytes, StandardCharsets.ISO_8859_1);
        if (target.contains("#")) {
            throw malformed(target, "contains #; encode it as %23");
        }
        String[] parts = target.split("\\?", 2);
        List<String> segments =
                Arrays.stream(parts[0].split("/", -1)).map(Target::decode).toList();
        Map<String, String> query = new LinkedHashMap<>();
        for (String pair : (parts.length == 2 ? parts[1] : "").split("&", -1)) {
            String[] sides = pair.replace('+', ' ').split("=", 2);
            String name = decode(sides[0]);
            if (!pair.isEmpty() && query.put(name, sides.length == 2 ? decode(sides[1]) : "") != null) {
                throw new ApiException(
                        400, "duplicate-field", "Query parameter " + ApiException.quote(name) + " occurs twice", name);
            }
        }
        return new Target(segments, query);
    }

    /** Returns the path parameters if the path matches a template. */
    Optional<Map<String, String>> match(String template) {
        String[] expected = template.split("/", -1);
        if (expected.length != segments.size()) {
            return Optional.empty();
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (int i = 0; i < expected.length; i++) {
            if (expected[i].startsWith("{") && !segments.get(i).isEmpty()) {
                parameters.put(expected[i].substring(1, expected[i].length() - 1), segments.get(i));
            } else if (!expected[i].equals(segments.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(parameters);
    }

    /** Returns the query parameters as values of their declared types. */
    Map<String, Object> bindQuery(List<Route.Parameter> declared) {
        List<String> names = declared.stream().map(Route.Parameter::name).toList();
        for (String name : query.keySet()) {
            if (!names.contains(name)) {
                String message = "Unknown query parameter " + ApiException.quote(name) + "; this route takes " + names;
                throw new ApiException(400, "unknown-field", message, name);
            }
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (Route.Parameter parameter : declared) {
            String text = query.get(parameter.name());
            if (text != null) {
                values.put(parameter.name(), convert(parameter.name(), parameter.type(), text));
            } else if (parameter.required()) {
                throw ApiException.missing(parameter.name());
            }
        }
        return values;
    }

    static Object convert(String name, Class<?> type, String text) {
        if (type == Long.class || type == Integer.class) {
            try {
                return type == Long.class ? (Object) Long.valueOf(text) : (Object) Integer.valueOf(text);
            } catch (NumberFormatException _) {
                throw ApiException.invalid(name, name + "=" + ApiException.quote(text) + " is not an integer in range");
            }
        }
        if (type == Boolean.class) {
            if (!text.equals("true") && !text.equals("false")) {
                throw ApiException.invalid(name, name + "=" + ApiException.quote(text) + " is not true or false");
            }
            return Boolean.valueOf(text);
        }
        if (type == Duration.class) {
            return Durations.parse(name, text);
        }
        return type.isEnum() ? JsonBinder.constant(type, name, text) : type.cast(text);
    }

    /** Decodes text that has one character per byte. */
    private static String decode(String text) {
        ByteBuffer bytes = ByteBuffer.allocate(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) != '%') {
                bytes.put((byte) text.charAt(i));
            } else if (i + 2 < text.length()
                    && HexFormat.isHexDigit(text.charAt(i + 1))
                    && HexFormat.isHexDigit(text.charAt(i + 2))) {
                bytes.put((byte) HexFormat.fromHexDigits(text, i + 1, i + 3));
                i += 2;
            } else {
                throw malformed(text, "has an invalid escape; encode % as %25");
            }
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException _) {
            throw malformed(text, "is not UTF-8; percent-encode its UTF-8 bytes");
        }
    }

    private static ApiException malformed(String text, String problem) {
        return new ApiException(400, "malformed-url", ApiException.quote(text) + " in the URL " + problem, null);
    }
}
