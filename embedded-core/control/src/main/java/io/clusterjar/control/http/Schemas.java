package io.clusterjar.control.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Derives the JSON schemas of OpenAPI 3.1 from Java types. Each record becomes a named component. */
final class Schemas {
    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, ObjectNode> components = new TreeMap<>();

    /** Returns the schemas of the records that have been referenced, by name. */
    Map<String, ObjectNode> components() {
        return components;
    }

    /**
     * Returns the schema of a scalar, an enum or a record.
     *
     * @param request true if a record refuses unknown fields; a response can gain fields in any version
     */
    ObjectNode of(Class<?> declared, boolean request) {
        Class<?> type = MethodType.methodType(declared).wrap().returnType();
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        if (type.isRecord()) {
            return schema.put("$ref", "#/components/schemas/" + component(type, request));
        }
        if (type.isEnum()) {
            JsonBinder.names(type).forEach(schema.put("type", "string").putArray("enum")::add);
            return schema;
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

    private ObjectNode of(AnnotatedType type, boolean request) {
        if (!(type instanceof AnnotatedParameterizedType generic)) {
            return of((Class<?>) type.getType(), request);
        }
        Class<?> raw = (Class<?>) ((ParameterizedType) generic.getType()).getRawType();
        AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
        AnnotatedType element = arguments[arguments.length - 1];
        ObjectNode values = of(element, request);
        values = element.isAnnotationPresent(Nullable.class) ? orNull(values) : values;
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        if (Collection.class.isAssignableFrom(raw)) {
            return schema.put("type", "array").set("items", values);
        }
        if (Map.class.isAssignableFrom(raw)) {
            return schema.put("type", "object").set("additionalProperties", values);
        }
        throw new IllegalArgumentException(type + " has no JSON schema");
    }

    private String component(Class<?> record, boolean request) {
        String known = names.get(record);
        if (known != null) {
            return known;
        }
        String name = record.getSimpleName();
        for (int suffix = 2; components.containsKey(name); suffix++) {
            name = record.getSimpleName() + suffix;
        }
        ObjectNode schema = JsonNodeFactory.instance.objectNode().put("type", "object");
        names.put(record, name);
        components.put(name, schema);
        ArrayNode required = schema.arrayNode();
        ObjectNode properties = schema.objectNode();
        for (Property property : Property.of(record)) {
            ObjectNode field = of(property.type(), request);
            if (!property.isNullable()) {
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
            String type = schema.get("type").asText();
            schema.putArray("type").add(type).add("null");
        }
        return schema;
    }
}
