package io.clusterjar.control.http;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Derives the JSON schemas of OpenAPI 3.1 from Java types. Each record becomes a named component. */
final class Schemas {
    private final Map<Type, String> names = new HashMap<>();
    private final Map<String, ObjectNode> components = new TreeMap<>();

    /** Returns the schemas of the records that have been referenced, by name. */
    Map<String, ObjectNode> components() {
        return components;
    }

    /**
     * Returns the schema of a type.
     *
     * @param request true if a record refuses unknown fields; a response can gain fields in any version
     */
    ObjectNode of(Type declared, boolean request) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        if (declared instanceof JsonType type) {
            return switch (type) {
                case JsonType.ListOf(Type element) ->
                    schema.put("type", "array").set("items", of(element, request));
                case JsonType.Struct struct -> reference(struct, request);
                case JsonType.Choice choice -> {
                    choice.names().forEach(schema.put("type", "string").putArray("enum")::add);
                    yield schema;
                }
            };
        }
        if (declared instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == Map.class
                    ? schema.put("type", "object").set("additionalProperties", of(arguments[1], request))
                    : of(new JsonType.ListOf(arguments[0]), request);
        }
        if (!(declared instanceof Class<?> plain) || plain.isRecord()) {
            return reference(declared, request);
        }
        Class<?> type = MethodType.methodType(plain).wrap().returnType();
        if (type.isEnum()) {
            return of(new JsonType.Choice(JsonBinder.names(type)), request);
        }
        if (type == Integer.class || type == Long.class) {
            return schema.put("type", "integer").put("format", type == Long.class ? "int64" : "int32");
        }
        if (type == Duration.class || type == Instant.class) {
            // OpenAPI's format "duration" would exclude the short form.
            return schema.put("type", "string").put("format", type == Instant.class ? "date-time" : "time-span");
        }
        if (type == String.class || type == Boolean.class || type == Double.class) {
            return schema.put("type", type == String.class ? "string" : type == Boolean.class ? "boolean" : "number");
        }
        if (type == Object.class) {
            return schema;
        }
        throw new IllegalArgumentException(declared + " has no JSON schema");
    }

    private ObjectNode reference(Type record, boolean request) {
        return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + component(record, request));
    }

    private String component(Type record, boolean request) {
        String known = names.get(record);
        if (known != null) {
            return known;
        }
        String simpleName =
                record instanceof JsonType.Struct struct ? struct.name() : ((Class<?>) record).getSimpleName();
        String name = simpleName;
        for (int suffix = 2; components.containsKey(name); suffix++) {
            name = simpleName + suffix;
        }
        ObjectNode schema = JsonNodeFactory.instance.objectNode().put("type", "object");
        names.put(record, name);
        components.put(name, schema);
        ArrayNode required = schema.arrayNode();
        ObjectNode properties = schema.objectNode();
        for (Property property : Property.of(record)) {
            ObjectNode field = of(property.type(), request);
            if (!property.nullable()) {
                required.add(property.name());
            } else if (!request && !property.omitted()) {
                field = orNull(field);
            }
            properties.set(property.name(), field.put("description", property.description()));
        }
        if (request) {
            schema.put("additionalProperties", false);
        }
        if (!required.isEmpty()) {
            schema.set("required", required);
        }
        schema.set("properties", properties);
        return name;
    }

    private static ObjectNode orNull(ObjectNode schema) {
        if (schema.has("$ref") || schema.has("enum")) {
            ObjectNode choice = schema.objectNode();
            choice.putArray("oneOf").add(schema).addObject().put("type", "null");
            return choice;
        }
        if (schema.has("type")) {
            String type = schema.get("type").asString();
            schema.putArray("type").add(type).add("null");
        }
        return schema;
    }
}
