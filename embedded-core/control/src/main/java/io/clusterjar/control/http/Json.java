package io.clusterjar.control.http;

import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes records as JSON. Enum constants are in kebab case, durations as {@code 15s} and instants in ISO-8601.
 *
 * <p>This module creates no Jackson mapper, and never calls {@link JsonNode#toString}, which creates one. A mapper needs
 * a later {@code jackson-annotations} than the one that Spring Boot 3.5 manages.
 */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private Json() {}

    /** Returns a value as one line of JSON. */
    public static String write(Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            write(tree(value), out);
        }
        return text.toString();
    }

    /** Returns a value as a tree. */
    public static JsonNode tree(@Nullable Object value) {
        return switch (value) {
            case null -> NODES.nullNode();
            case String text -> NODES.stringNode(text);
            case Boolean flag -> NODES.booleanNode(flag);
            case Integer number -> NODES.numberNode(number);
            case Long number -> NODES.numberNode(number);
            case Double number -> NODES.numberNode(number);
            case Enum<?> constant -> NODES.stringNode(name(constant));
            case Duration duration -> NODES.stringNode(Durations.cli(duration));
            case Instant instant -> NODES.stringNode(instant.toString());
            case Record record -> object(RecordFields.valuesOf(record));
            case Map<?, ?> fields -> object(fields);
            case Collection<?> elements -> array(elements);
            case JsonNode node -> node;
            default ->
                throw new AssertionError("Cannot write " + value.getClass().getName() + " as JSON");
        };
    }

    /** Returns the name of an enum constant in JSON: {@code POWER_LOSS} is {@code power-loss}. */
    public static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the line {@code clusterjar api METHOD PATH BODY}. Null fields of the body are left out. */
    public static String cli(String method, String path, Object body) {
        return Quoting.cli("api", method, path, write(((ObjectNode) tree(body)).removeNulls()));
    }

    private static ObjectNode object(Map<?, ?> fields) {
        ObjectNode object = NODES.objectNode();
        fields.forEach((name, value) -> object.set((String) name, tree(value)));
        return object;
    }

    private static ArrayNode array(Collection<?> elements) {
        ArrayNode array = NODES.arrayNode();
        elements.forEach(element -> array.add(tree(element)));
        return array;
    }

    private static void write(JsonNode value, JsonGenerator out) {
        switch (value.getNodeType()) {
            case OBJECT -> {
                out.writeStartObject();
                for (Map.Entry<String, JsonNode> field : value.properties()) {
                    write(field.getValue(), out.writeName(field.getKey()));
                }
                out.writeEndObject();
            }
            case ARRAY -> {
                out.writeStartArray();
                value.forEach(element -> write(element, out));
                out.writeEndArray();
            }
            case STRING -> out.writeString(value.stringValue());
            case NUMBER -> {
                if (value.isIntegralNumber()) {
                    out.writeNumber(value.longValue());
                } else {
                    out.writeNumber(value.doubleValue());
                }
            }
            case BOOLEAN -> out.writeBoolean(value.booleanValue());
            case NULL -> out.writeNull();
            case BINARY, MISSING, POJO -> throw new AssertionError("Cannot write a " + value.getNodeType() + " node");
        }
    }
}
