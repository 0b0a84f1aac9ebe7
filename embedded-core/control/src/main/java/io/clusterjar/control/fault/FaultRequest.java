package io.clusterjar.control.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.ClientView;
import io.clusterjar.Endpoint;
import io.clusterjar.control.client.CommandPolicy;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import io.clusterjar.internal.fault.spec.FaultArgumentException;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultType;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Parameter;
import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.simulation.plan.Selector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the body of a request for a fault, and attributes each error to a field of that body. */
final class FaultRequest {
    private static final List<String> ALL_CLIENTS = List.of(ActiveFault.ALL_CLIENTS);

    private final Session session;
    private final Map<?, ?> body;

    /** The fields that hold the parameters in a group. */
    private final Map<String, String> paths = new HashMap<>();

    FaultRequest(Session session, Map<?, ?> body) {
        this.session = session;
        this.body = body;
    }

    /** Returns the fault, with the endpoints that it names. */
    Injection resolve() {
        FaultValue fault = attribute(() -> body.containsKey("text") ? fromText() : fromFields());
        requireAllowed(field("name"), fault);
        Map<String, List<Endpoint>> named = new HashMap<>();
        fault.arguments().forEach((name, value) -> {
            List<Selector> parts = value instanceof Selector selector ? SelectorText.singles(selector) : List.of();
            List<Endpoint> endpoints = parts.stream()
                    .flatMap(part -> endpoint(field(name), part).stream())
                    .toList();
            if (!parts.isEmpty() && endpoints.size() == parts.size()) {
                named.put(name, endpoints);
            }
        });
        if (fault.has("client")) {
            named.put("client", List.of(session.endpoint(field("client"), fault.text("client"))));
        }
        return new Injection(fault, named, null);
    }

    /** Refuses a fault that sets a parameter which the route for commands would refuse, such as a directory. */
    static void requireAllowed(String field, FaultValue fault) {
        if (fault.kind() == ActiveFault.Kind.CONFIG) {
            CommandPolicy.refusalToSet(fault.text("name"), fault.text("value")).ifPresent(reason -> {
                throw new ApiException(400, "command-refused", field + " is refused: " + reason, field);
            });
        }
    }

    /** Calls the Java API, and turns an argument that it rejects into a 400 error for its field. */
    <T> T attribute(Supplier<T> call) {
        try {
            return call.get();
        } catch (FaultArgumentException e) {
            String message = String.valueOf(e.getMessage());
            String field = field(e.parameter());
            if (field.equals("text")) {
                throw ApiException.invalid(field, message);
            }
            if (field.equals("effect") && !body.containsKey(field)) {
                throw ApiException.missing(field);
            }
            boolean named = message.startsWith(e.parameter() + "=") || message.startsWith(e.parameter() + " cannot");
            throw ApiException.invalid(
                    field, field + (named ? message.substring(e.parameter().length()) : " is invalid: " + message));
        }
    }

    private String field(String parameter) {
        return body.containsKey("text") ? "text" : paths.getOrDefault(parameter, parameter);
    }

    private FaultValue fromText() {
        if (body.size() > 1) {
            throw ApiException.invalid("text", "text cannot be combined with other fields");
        }
        String text = Fields.text("text", String.valueOf(body.get("text")), Fields.MAX_PLAN_CHARS);
        FaultValue fault = Fields.attribute("text", () -> FaultSyntax.parse(text));
        requireInjectable(fault.type());
        Fields.text("text", fault.toString(), Fields.MAX_PLAN_CHARS); // escapes can make it longer
        return fault;
    }

    private FaultValue fromFields() {
        FaultType type = FaultTable.named((String) ApiException.require(body.get("kind"), "kind"));
        requireInjectable(type);
        List<String> allowed = type.parameters().stream()
                .map(parameter -> parameter.group().isEmpty() ? parameter.name() : parameter.group())
                .distinct()
                .toList();
        for (Object field : body.keySet()) {
            if (!field.equals("kind") && !allowed.contains(field.toString())) {
                throw Fields.notApplicable(field.toString(), type.name() + ", which takes " + Fields.mention(allowed));
            }
        }
        Map<String, Object> arguments = new HashMap<>();
        for (Parameter parameter : type.parameters()) {
            String name = parameter.name();
            Object value = body.get(name);
            if (!parameter.group().isEmpty()) {
                paths.put(name, parameter.group() + "." + name);
                value = body.get(parameter.group()) instanceof Map<?, ?> group ? group.get(name) : null;
            }
            if (parameter.isRequired()) {
                arguments.put(name, convert(parameter, ApiException.require(value, field(name))));
            } else if (value != null && !(name.equals("b") && value.equals(List.of()))) { // as a listed fault has it
                arguments.put(name, convert(parameter, value));
            }
        }
        if (type.target() == Target.LINKS) {
            selectLinks(arguments);
        }
        return FaultValue.of(type.kind(), arguments);
    }

    private void requireInjectable(FaultType type) {
        if (!type.isInjectable()) {
            throw ApiException.invalid(
                    field("kind"),
                    field("kind") + "=" + type.name() + " is only listed here; start it with "
                            + (type.target() == Target.PLAN
                                    ? "POST /v1/chaos or the chaos command"
                                    : "POST /v1/reshard or the reshard command"));
        }
    }

    private Object convert(Parameter parameter, Object value) {
        String field = field(parameter.name());
        List<?> values = value instanceof List<?> list ? list : List.of(value);
        if (parameter.type() == Parameter.Type.SELECTOR) {
            return Fields.list(field, values, name -> selector(field, name.toString()));
        }
        Fields.text(field, values.stream().map(String::valueOf).collect(Collectors.joining(",")));
        return parameter.type() == Parameter.Type.DURATION && value instanceof String text
                ? Durations.parseSigned(field, text)
                : value;
    }

    /** In the fields of a link fault, {@code *} selects one direction between all clients and all servers. */
    private void selectLinks(Map<String, Object> arguments) {
        String clients = ALL_CLIENTS.equals(body.get("a")) ? "a" : ALL_CLIENTS.equals(body.get("b")) ? "b" : null;
        if (clients != null) {
            String servers = clients.equals("a") ? "b" : "a";
            if (arguments.containsKey(servers) || Objects.equals(arguments.get("oneWay"), false)) {
                throw Fields.notApplicable(
                        arguments.containsKey(servers) ? servers : "oneWay",
                        "`" + clients + "=*`, which selects one direction between all clients and all servers");
            }
            arguments.putAll(Map.of(servers, Selector.all(), "oneWay", true));
        } else if (!arguments.containsKey("a") && arguments.containsKey("b")) {
            throw ApiException.missing("a");
        } else if (!arguments.containsKey("a") && Objects.equals(arguments.get("oneWay"), true)) {
            throw Fields.notApplicable("oneWay", "all links; select a direction with `a` and `b`");
        }
    }

    /** Converts the name, ID or address of an endpoint, or a selector of the text form such as {@code masters}. */
    private Selector selector(String field, String name) {
        if (name.equals(ActiveFault.ALL_CLIENTS)) {
            return Selectors.Group.CLIENTS;
        }
        boolean isGroup = Stream.of(Selectors.Group.values())
                        .anyMatch(group -> group.toString().equals(name))
                && session.clientViews().stream().noneMatch(view -> view.name().equals(name));
        if (isGroup || name.endsWith(")")) {
            return Fields.attribute(field, () -> Selector.parse(Fields.text(field, name)));
        }
        Endpoint endpoint = session.endpoint(field, name);
        return endpoint instanceof ClientView ? Selector.client(name) : Selector.parse(endpoint.name());
    }

    /** Returns the endpoint that a selector names, or empty for one that selects by role. */
    private Optional<Endpoint> endpoint(String field, Selector single) {
        return switch (single) {
            case Selectors.Client client -> Optional.of(session.client(field, client.name()));
            case Selectors.Nodes _, Selectors.Sentinels _, Selectors.Proxy _ ->
                Optional.of(session.server(field, single.toString()));
            case Selectors.MasterOf _, Selectors.ReplicaOf _, Selectors.Several _, Selectors.Group _ ->
                Optional.empty();
        };
    }
}
