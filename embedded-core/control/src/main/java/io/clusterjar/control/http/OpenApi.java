package io.clusterjar.control.http;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Derives the OpenAPI 3.1 document from route declarations. */
public final class OpenApi {
    /** Objects at this depth, the parts of an operation and the fields of a schema, take one line. */
    private static final int PATH_LINE_DEPTH = 4;

    private static final int COMPONENT_LINE_DEPTH = 5;

    private final Schemas schemas = new Schemas();

    private OpenApi() {}

    /** Returns the route that serves the document of its router. */
    public static Route route() {
        return Route.get("/v1/openapi.json", "Returns the OpenAPI document")
                .serverWide()
                .text(
                        List.of(Route.JSON),
                        request ->
                                new Reply.Text(Route.JSON, text(request.router().routes())));
    }

    static String text(List<Route> routes) {
        StringJoiner text = new StringJoiner(",\n", "{\n", "\n}\n");
        for (Map.Entry<String, JsonNode> part : new OpenApi().document(routes).properties()) {
            int depth = switch (part.getKey()) {
                case "paths" -> PATH_LINE_DEPTH;
                case "components" -> COMPONENT_LINE_DEPTH;
                default -> 1;
            };
            text.add(print(part, 1, depth));
        }
        return text.toString();
    }

    private static String print(Map.Entry<String, JsonNode> field, int depth, int lineDepth) {
        String indent = " ".repeat(depth);
        String label = indent + Json.write(field.getKey()) + ": ";
        if (depth == lineDepth || !field.getValue().isObject()) {
            return label + Json.write(field.getValue());
        }
        StringJoiner text = new StringJoiner(",\n", label + "{\n", "\n" + indent + "}").setEmptyValue(label + "{}");
        field.getValue().properties().forEach(child -> text.add(print(child, depth + 1, lineDepth)));
        return text.toString();
    }

    private ObjectNode document(List<Route> routes) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("openapi", "3.1.0");
        document.putObject("info")
                .put("title", "clusterjar control API")
                .put("version", "1")
                .put(
                        "description",
                        "Controls a running deployment. A string of the format time-span is 250ms, 15s, 5m, 2h, 30d"
                                + " or an ISO-8601 duration. A node is a name, an ID or an address.");
        document.putArray("security").addObject().putArray("token");
        ObjectNode paths = document.putObject("paths");
        for (Route route : routes) {
            paths.withObjectProperty(route.path()).set(route.method().toLowerCase(Locale.ROOT), operation(route));
        }
        ObjectNode components = document.putObject("components");
        components
                .putObject("securitySchemes")
                .putObject("token")
                .put("type", "http")
                .put("scheme", "bearer");
        components.putObject("parameters").set("deployment", parameter(Router.DEPLOYMENT, "query"));
        ObjectNode error = components.putObject("responses").putObject("Error");
        content(error.put("description", "The request was refused."), Route.JSON)
                .set("schema", schemas.of(Errors.ErrorResponse.class, false));
        components.putObject("schemas").setAll(schemas.components());
        return document;
    }

    private ObjectNode operation(Route route) {
        ObjectNode operation = JsonNodeFactory.instance.objectNode();
        operation.put("operationId", operationId(route)).put("summary", route.summary());
        ArrayNode parameters = operation.arrayNode();
        for (String segment : route.path().split("/", -1)) {
            if (segment.startsWith("{")) {
                String name = segment.substring(1, segment.length() - 1);
                Class<?> type = name.equals("id") ? Long.class : String.class;
                parameters.add(parameter(new Route.Parameter(name, type, "", true), "path"));
            }
        }
        route.query().forEach(query -> parameters.add(parameter(query, "query")));
        if (!route.serverWide()) {
            parameters.addObject().put("$ref", "#/components/parameters/deployment");
        }
        if (!parameters.isEmpty()) {
            operation.set("parameters", parameters);
        }
        if (route.requestType() != null) {
            boolean required = !Property.of(route.requestType()).stream().allMatch(Property::nullable);
            content(operation.putObject("requestBody").put("required", required), Route.JSON)
                    .set("schema", schemas.of(route.requestType(), true));
        }
        ObjectNode responses = operation.putObject("responses");
        ObjectNode success = responses.putObject(String.valueOf(route.status()));
        success.put("description", route.streams() ? "Events. The schema describes the data of each." : "Success.");
        for (String mediaType : route.mediaTypes()) {
            ObjectNode content = content(success, mediaType);
            if (route.responseType() != null) {
                content.set("schema", schemas.of(route.responseType(), false));
            }
        }
        responses.putObject("4XX").put("$ref", "#/components/responses/Error");
        return operation;
    }

    private ObjectNode parameter(Route.Parameter parameter, String location) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("name", parameter.name()).put("in", location);
        if (parameter.required()) {
            node.put("required", true);
        }
        if (!parameter.description().isEmpty()) {
            node.put("description", parameter.description());
        }
        return node.set("schema", schemas.of(parameter.type(), true));
    }

    private static ObjectNode content(ObjectNode message, String mediaType) {
        return message.withObjectProperty("content").putObject(mediaType);
    }

    /** Returns {@code deleteFaultsById} for {@code DELETE /v1/faults/{id}}. */
    private static String operationId(Route route) {
        StringBuilder id = new StringBuilder(route.method().toLowerCase(Locale.ROOT));
        for (String word : route.path().replace("/v1/", "").replace("{", "by-").split("\\W+", -1)) {
            if (!word.isEmpty()) {
                id.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
            }
        }
        return id.toString();
    }
}
