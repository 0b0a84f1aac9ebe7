package io.clusterjar.control;

import io.clusterjar.control.ApiDocument.Operation;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Generates requests from the schemas of the OpenAPI document. No value names another host or port. */
final class RequestGenerator {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final List<String> ODD_TEXT = List.of(
            "",
            " ",
            "-1",
            "*",
            "[",
            "{}",
            "a/b",
            "..",
            "<b>&\"'\\",
            "\r\n\0\033",
            "\u00e9\ud83d\ude00",
            "\ud800",
            "%s{0}",
            "x".repeat(5000),
            "clients",
            "node-99");
    private static final List<String> ODD_DURATIONS = List.of("0s", "PT0.000000001S", "3650d", "3651d", "-1s", "1");
    private static final List<Long> ODD_INTEGERS = List.of(
            0L,
            -1L,
            16_383L,
            16_384L,
            16_385L,
            (long) Integer.MAX_VALUE,
            (long) Integer.MIN_VALUE,
            Long.MAX_VALUE,
            Long.MIN_VALUE);
    private static final List<Double> ODD_NUMBERS =
            List.of(0.0, -0.0, -1.0, Double.MIN_VALUE, 1e-9, 1e9, Double.MAX_VALUE);
    private static final List<String> JUNK = List.of(
            "null", "[]", "{}", "0", "\"\"", "true", "1e999", "[null]", "[[[]]]", "{\"x\":1}", "{", "[".repeat(5000));

    private final ApiDocument document;
    private final Random random;
    private final List<String> nodes;

    /** The probability that a value has the right type but is unusual. */
    private double oddness;

    RequestGenerator(ApiDocument document, Random random, List<String> nodes) {
        this.document = document;
        this.random = random;
        this.nodes = nodes;
    }

    /** Starts a request, which has either only plausible values or some unusual ones. */
    String target(Operation operation) {
        oddness = random.nextInt(3) == 0 ? 0.4 : 0;
        String path = operation.path();
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (JsonNode reference : operation.definition().path("parameters")) {
            JsonNode parameter = document.resolve(reference);
            String name = parameter.get("name").asString();
            String text = (isOdd() ? JSON.stringNode(pick(ODD_TEXT)) : value(name, parameter.get("schema"))).asString();
            String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
            if (parameter.get("in").asString().equals("path")) {
                path = path.replace("{" + name + "}", encoded.isEmpty() ? "%20" : encoded);
            } else if (name.equals("follow")) {
                query.add("follow=false");
            } else if (parameter.has("required") || random.nextInt(name.equals("deployment") ? 12 : 3) == 0) {
                query.add(name + "=" + encoded);
            }
        }
        return path + query;
    }

    ObjectNode body(Operation operation) {
        JsonNode schema = operation.requestSchema();
        return schema.isMissingNode() ? JSON.objectNode() : (ObjectNode) value("", schema);
    }

    /** Adds the field that an error reports as missing, or removes the one it refuses. Returns false if neither helps. */
    boolean repair(Operation operation, ObjectNode body, JsonNode error) {
        String field = error.path("field").asString();
        JsonNode schema =
                document.resolve(operation.requestSchema()).path("properties").path(field);
        if (schema.isMissingNode()) {
            return false;
        }
        if (body.remove(field) == null) {
            body.set(field, value(field, schema));
        }
        return true;
    }

    /** Returns the body with a wrong type, a damaged character or no valid part. */
    String corrupt(ObjectNode body) {
        String text = body.toString();
        int at = random.nextInt(text.length());
        return switch (random.nextInt(4)) {
            case 0 -> text.substring(0, at);
            case 1 -> text.substring(0, at) + (char) random.nextInt(128) + text.substring(at + 1);
            case 2 -> pick(JUNK);
            default -> {
                String field = body.isEmpty()
                        ? "x"
                        : pick(body.properties().stream().toList()).getKey();
                yield body.deepCopy().put(field, "JUNK").toString().replace("\"JUNK\"", pick(JUNK));
            }
        };
    }

    private JsonNode value(String name, JsonNode reference) {
        JsonNode schema = document.resolve(reference);
        if (schema.has("enum")) {
            return schema.get("enum").get(random.nextInt(schema.get("enum").size()));
        }
        return switch (schema.get("type").asString()) {
            case "object" -> object(schema);
            case "array" -> array(name, schema.get("items"));
            case "boolean" -> JSON.booleanNode(random.nextBoolean());
            case "integer" -> JSON.numberNode(isOdd() ? pick(ODD_INTEGERS) : 1 + random.nextInt(4));
            case "number" -> JSON.numberNode(isOdd() ? pick(ODD_NUMBERS) : pick(List.of(0.5, 1.0, 2.0)));
            default -> JSON.stringNode(schema.has("format") ? duration() : text(name));
        };
    }

    private ObjectNode object(JsonNode schema) {
        ObjectNode object = JSON.objectNode();
        if (!schema.has("properties")) {
            return object.set(text("node"), value("", schema.get("additionalProperties")));
        }
        JsonNode properties = schema.get("properties");
        for (var property : properties.properties()) {
            String name = property.getKey();
            boolean required = schema.path("required").valueStream().anyMatch(JSON.stringNode(name)::equals);
            if (required || random.nextInt(properties.size() + 1) == 0) {
                object.set(name, value(name, property.getValue()));
            }
        }
        // Without a timeout, a wait for a false condition takes a minute.
        if (properties.has("condition") && !object.has("timeout")) {
            object.put("timeout", "5ms");
        }
        return object;
    }

    private ArrayNode array(String name, JsonNode items) {
        ArrayNode array = JSON.arrayNode();
        if (name.equals("args")) {
            List.of(text("line").split(" ", -1)).forEach(array::add);
            return array;
        }
        for (int left = isOdd() ? random.nextInt(6) : 1 + random.nextInt(2); left > 0; left--) {
            array.add(value(name, items));
        }
        return array;
    }

    private String duration() {
        return pick(isOdd() ? ODD_DURATIONS : List.of("1ms", "5ms", "PT0.01S"));
    }

    private String text(String name) {
        if (isOdd()) {
            return pick(ODD_TEXT);
        }
        return pick(
                switch (name) {
                    case "name" -> List.of("app", "other", "lost-write");
                    case "client", "clientName" -> List.of("app");
                    case "key", "argument", "string", "array" -> List.of("k", "user:*", "<img src=x>");
                    case "commands", "command" -> List.of("SET", "CONFIG GET");
                    case "line" ->
                        List.of("PING", "SET k v", "GET", "HELLO 3", "QUIT", "MULTI", "CLUSTER SHARDS", "SET \"k");
                    case "version" -> List.of("redis-7.2", "redis-8.8", "valkey-9.1");
                    case "ranges" -> List.of("5", "100-200", "9-1");
                    case "text" -> List.of("standard", "@1+5 pause node-1", "pause node-1", "crash master(k)");
                    case "masterName" -> List.of("mymaster");
                    case "offset" -> List.of("5s", "-5s", "-3650d");
                    case "error" -> List.of("LOADING", "ERR injected");
                    default -> nodes;
                });
    }

    private boolean isOdd() {
        return random.nextDouble() < oddness;
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
