package io.clusterjar.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** The served OpenAPI document, with a validator for the part of JSON Schema that it uses. */
record ApiDocument(JsonNode root) {
    record Operation(String method, String path, JsonNode definition) {
        JsonNode requestSchema() {
            return definition.at("/requestBody/content/application~1json/schema");
        }

        boolean matches(String otherMethod, String target) {
            return method.equals(otherMethod) && target.matches(path.replaceAll("\\{\\w+}", "[^/?]+") + "(\\?.*)?");
        }

        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    static ApiDocument of(ApiFixture api) {
        return new ApiDocument(api.get("/v1/openapi.json").ok());
    }

    List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        for (var path : root.get("paths").properties()) {
            for (var method : path.getValue().properties()) {
                operations.add(
                        new Operation(method.getKey().toUpperCase(Locale.ROOT), path.getKey(), method.getValue()));
            }
        }
        return operations;
    }

    JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? root.requiredAt(node.get("$ref").asString().substring(1)) : node;
    }

    /** Asserts that the operation documents the response's status, media type and every field. */
    void check(Operation operation, ApiFixture.Response response) {
        int status = response.status();
        assertThat(status).as(response.text()).isLessThan(500);
        JsonNode declared = operation.definition().at("/responses/" + (status >= 400 ? "4XX" : status));
        String mediaType =
                response.headers().firstValue("Content-Type").orElseThrow().replaceFirst(";.*", "");
        JsonNode content = resolve(declared).path("content").path(mediaType);
        assertThat(content.isObject())
                .as("%s documents %d %s", operation, status, mediaType)
                .isTrue();
        List<String> violations = new ArrayList<>();
        if (mediaType.equals("text/event-stream")) {
            for (String line : response.text()
                    .lines()
                    .filter(line -> line.startsWith("data:"))
                    .toList()) {
                JsonNode event = new ApiFixture.Response(status, response.headers(), line.substring(5)).json();
                validate(content.get("schema"), event, "event", violations);
            }
        } else if (content.has("schema")) {
            validate(content.get("schema"), response.json(), "response", violations);
        }
        assertThat(violations).as("%s", operation).isEmpty();
    }

    void validate(JsonNode reference, JsonNode value, String path, List<String> violations) {
        JsonNode schema = resolve(reference);
        if (schema.has("oneOf")) {
            validate(schema.get("oneOf").get(value.isNull() ? 1 : 0), value, path, violations);
        } else if (schema.has("type") && !hasType(schema.get("type"), value)) {
            violations.add(path + "=" + value + " is not " + schema.get("type"));
        } else if (schema.has("enum") && schema.get("enum").valueStream().noneMatch(value::equals)) {
            violations.add(path + "=" + value + " is not one of " + schema.get("enum"));
        } else if (schema.has("items")) {
            value.forEach(element -> validate(schema.get("items"), element, path + "[]", violations));
        } else if (schema.has("type") && value.isObject()) {
            validateFields(schema, value, path, violations);
        }
    }

    private void validateFields(JsonNode schema, JsonNode value, String path, List<String> violations) {
        for (JsonNode name : schema.path("required")) {
            if (!value.has(name.asString())) {
                violations.add(path + "." + name.asString() + " is missing");
            }
        }
        for (var field : schema.path("properties").properties()) {
            boolean nullable = field.getValue().has("oneOf")
                    || field.getValue().path("type").isArray();
            if (nullable && !value.has(field.getKey())) {
                violations.add(path + "." + field.getKey() + " is missing instead of null");
            }
        }
        for (var field : value.properties()) {
            JsonNode declared = schema.has("properties")
                    ? schema.get("properties").path(field.getKey())
                    : schema.path("additionalProperties");
            if (declared.isObject()) {
                validate(declared, field.getValue(), path + "." + field.getKey(), violations);
            } else {
                violations.add(path + "." + field.getKey() + " is not documented");
            }
        }
    }

    private static boolean hasType(JsonNode type, JsonNode value) {
        if (type.isArray()) {
            return type.valueStream().anyMatch(choice -> hasType(choice, value));
        }
        return type.asString().equals("integer")
                ? value.isIntegralNumber()
                : value.getNodeType().name().equalsIgnoreCase(type.asString());
    }
}
