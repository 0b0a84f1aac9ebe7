package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Binds Jackson's tokens to a request record, without coercion. Every error names the path of its field. The record's
 * type bounds the nesting, because binding stops at the first token that does not fit.
 */
final class JsonBinder {
    static final int MAX_ELEMENTS = 16_384;
    static final int MAX_NUMBER_CHARS = 100;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(MAX_NUMBER_CHARS)
                    .build())
            .build();

    private final JsonParser parser;

    private JsonBinder(JsonParser parser) {
        this.parser = parser;
    }

    /** Returns the record for a body. An empty body is the same as {@code {}}. */
    static <T> T bind(String body, Class<T> type) {
        return type.cast(bindType(body, type));
    }

    static Object bindType(String body, Type type) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), body.isBlank() ? "{}" : body)) {
            return new JsonBinder(parser).document(type);
        }
    }

    /** Returns the constant whose {@link Json#name} is {@code text}. */
    static <T> T constant(Class<T> type, String field, String text) {
        List<String> names = names(type);
        if (!names.contains(text)) {
            throw ApiException.invalid(field, field + "=" + ApiException.quote(text) + " is not one of " + names);
        }
        return type.getEnumConstants()[names.indexOf(text)];
    }

    static List<String> names(Class<?> enumType) {
        return Arrays.stream(enumType.getEnumConstants())
                .map(constant -> Json.name((Enum<?>) constant))
                .toList();
    }

    private Object document(Type type) {
        try {
            parser.nextToken();
            Object value = value(type, "");
            if (parser.nextToken() != null) {
                throw malformed("unexpected content after the JSON object");
            }
            return value;
        } catch (JacksonException e) {
            // Jackson appends its source description and the names of its own options, and calls a field a property.
            throw malformed(e.getOriginalMessage()
                    .replaceFirst("(?s)( \\(start marker| \\(for \\w+ starting|: enable `|: hexadecimal).*", "")
                    .replaceFirst(", from `[^`]*`", "")
                    .replace("property name", "field name"));
        }
    }

    private ApiException malformed(String reason) {
        String message = "Malformed JSON at line " + parser.currentLocation().getLineNr() + ", column "
                + parser.currentLocation().getColumnNr() + ": " + reason;
        String field = pathOf(parser.streamReadContext());
        return new ApiException(400, "malformed-json", message, field.isEmpty() ? null : field);
    }

    private static String pathOf(TokenStreamContext context) {
        if (context.inRoot()) {
            return "";
        }
        String parent = pathOf(context.getParent());
        if (context.inArray()) {
            return parent + "[" + context.getCurrentIndex() + "]";
        }
        return context.hasCurrentName() ? child(parent, context.currentName()) : parent;
    }

    private Object value(Type type, String path) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == Map.class ? map(arguments[1], path) : list(arguments[0], path);
        }
        if (type instanceof JsonType declared) {
            return switch (declared) {
                case JsonType.ListOf(Type element) -> list(element, path);
                case JsonType.Struct struct -> fields(struct, path);
                case JsonType.Choice _ -> value(String.class, path);
            };
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isRecord()) {
            Map<String, ?> values = fields(raw, path);
            return construct(
                    raw,
                    Property.of(raw).stream()
                            .map(field -> values.get(field.name()))
                            .toArray());
        }
        JsonToken token = parser.currentToken();
        if (raw == boolean.class || raw == Boolean.class) {
            expect(token.isBoolean(), path, "true or false");
            return parser.getBooleanValue();
        }
        if (raw == int.class || raw == Integer.class) {
            return (int) integer(path, Integer.SIZE);
        }
        if (raw == long.class || raw == Long.class) {
            return integer(path, Long.SIZE);
        }
        if (raw == double.class || raw == Double.class) {
            expect(token.isNumeric(), path, "a number");
            return inRange(Double.isFinite(parser.getDoubleValue()), path).getDoubleValue();
        }
        expect(token == JsonToken.VALUE_STRING, path, raw == Duration.class ? "a string such as \"15s\"" : "a string");
        if (raw == Duration.class) {
            return Durations.parse(path, parser.getString());
        }
        return raw.isEnum() ? constant(raw, path, parser.getString()) : raw.cast(parser.getString());
    }

    private long integer(String path, int bits) {
        expect(parser.currentToken() == JsonToken.VALUE_NUMBER_INT, path, "an integer");
        return inRange(parser.getBigIntegerValue().bitLength() < bits, path).getLongValue();
    }

    private JsonParser inRange(boolean inRange, String path) {
        if (!inRange) {
            throw ApiException.invalid(path, path + "=" + parser.getString() + " is out of range");
        }
        return parser;
    }

    private List<Object> list(Type element, String path) {
        expect(parser.currentToken() == JsonToken.START_ARRAY, path, "an array");
        List<Object> values = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            checkSize(values.size(), path);
            values.add(value(element, path + "[" + values.size() + "]"));
        }
        return List.copyOf(values);
    }

    private Map<String, Object> map(Type element, String path) {
        expect(parser.currentToken() == JsonToken.START_OBJECT, path, "an object");
        Map<String, Object> values = new LinkedHashMap<>();
        for (String name = nextField(values, path); name != null; name = nextField(values, path)) {
            checkSize(values.size(), path);
            values.put(name, value(element, child(path, name)));
        }
        return Collections.unmodifiableMap(values);
    }

    private Map<String, ?> fields(Type type, String path) {
        expect(parser.currentToken() == JsonToken.START_OBJECT, path, "an object");
        List<Property> properties = Property.of(type);
        List<String> names = properties.stream().map(Property::name).toList();
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (String name = nextField(values, path); name != null; name = nextField(values, path)) {
            String field = child(path, name);
            if (!names.contains(name)) {
                String allowed = names.isEmpty() ? "this request has no fields" : "the fields are " + names;
                throw new ApiException(
                        400, "unknown-field", "Unknown field " + ApiException.quote(field) + "; " + allowed, field);
            }
            Type fieldType = properties.get(names.indexOf(name)).type();
            values.put(name, parser.currentToken() == JsonToken.VALUE_NULL ? null : value(fieldType, field));
        }
        for (Property property : properties) {
            if (values.get(property.name()) == null && !property.nullable()) {
                throw ApiException.missing(child(path, property.name()));
            }
        }
        values.values().removeIf(Objects::isNull);
        return values;
    }

    /** Returns the name of the next field and moves to its value, or returns null at the end of the object. */
    private @Nullable String nextField(Map<String, ?> seen, String path) {
        String name = parser.nextName();
        if (name != null) {
            if (seen.containsKey(name)) {
                String field = child(path, name);
                throw new ApiException(
                        400, "duplicate-field", "Field " + ApiException.quote(field) + " occurs twice", field);
            }
            parser.nextToken();
        }
        return name;
    }

    private static Object construct(Class<?> type, Object[] arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException refusal) {
                throw refusal;
            }
            throw new LinkageError("Cannot construct " + type.getName(), e);
        }
    }

    private void expect(boolean matches, String path, String expected) {
        if (!matches) {
            String actual = switch (parser.currentToken()) {
                case START_OBJECT -> "an object";
                case START_ARRAY -> "an array";
                case VALUE_STRING -> "a string";
                case VALUE_NUMBER_INT -> "an integer";
                case VALUE_NUMBER_FLOAT -> "a decimal number";
                case VALUE_TRUE, VALUE_FALSE -> "a boolean";
                default -> "null";
            };
            String message = (path.isEmpty() ? "The body" : path) + " must be " + expected + ", not " + actual;
            throw new ApiException(400, "wrong-type", message, path.isEmpty() ? null : path);
        }
    }

    private static void checkSize(int size, String path) {
        if (size == MAX_ELEMENTS) {
            throw ApiException.invalid(path, path + " has more than " + MAX_ELEMENTS + " elements");
        }
    }

    private static String child(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
