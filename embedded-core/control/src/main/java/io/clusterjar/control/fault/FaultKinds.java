package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.control.http.JsonType;
import io.clusterjar.control.http.Property;
import io.clusterjar.internal.fault.spec.FaultArgumentException;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultType;
import io.clusterjar.internal.fault.spec.Parameter;
import io.clusterjar.internal.fault.spec.Target;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of fault kinds as JSON: its listing, and the schema of a request for a fault. */
final class FaultKinds {
    /** The selectors that are arrays in JSON. Any other is one string. */
    private static final Set<String> GROUPS = Set.of("a", "b", "nodes");

    /** The lists of which JSON has only one element. */
    private static final Set<String> SINGLES = Set.of("key", "argument");

    record KindList(
            @JsonPropertyDescription("The kinds that can be injected.")
            List<KindView> kinds) {}

    record KindView(
            @JsonPropertyDescription("The name in a request and in the text form.")
            String name,

            @JsonPropertyDescription("The effect, in one sentence.")
            String summary,

            @JsonPropertyDescription("What the fault acts on.")
            Target target,

            @JsonPropertyDescription("The parameters, in the order of the text form.")
            List<ParameterView> parameters) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ParameterView(
            @JsonPropertyDescription("The field of a request, and the option of the text form.")
            String name,

            @JsonPropertyDescription("The object of a request that holds the field.") @Nullable
            String group,

            @JsonPropertyDescription("The type of the value, or of each element.")
            Parameter.Type type,

            @JsonPropertyDescription("True if the field is an array.")
            boolean list,

            @JsonPropertyDescription("True if the text form has the value without its name.")
            boolean positional,

            @JsonPropertyDescription("True if the parameter must be given.")
            boolean required,

            @JsonPropertyDescription("The default, in the text form.") @JsonProperty("default") @Nullable
            String fallback,

            @JsonPropertyDescription("The values of a choice.")
            List<String> choices,

            @JsonPropertyDescription("The valid values. Empty if only the type restricts them.")
            String range,

            @JsonPropertyDescription("The meaning, in one sentence.")
            String description) {
        static ParameterView of(Parameter parameter) {
            Object fallback = parameter.defaultValue();
            return new ParameterView(
                    parameter.name(),
                    parameter.group().isEmpty() ? null : parameter.group(),
                    parameter.type(),
                    isArray(parameter),
                    parameter.isPositional(),
                    parameter.isRequired(),
                    fallback == null ? null : parameter.format(fallback),
                    parameter.choiceNames(),
                    parameter.range(),
                    parameter.description());
        }
    }

    private FaultKinds() {}

    static KindList list() {
        return new KindList(injectable()
                .map(type -> new KindView(
                        type.name(),
                        type.summary(),
                        type.target(),
                        parameters(type).map(ParameterView::of).toList()))
                .toList());
    }

    /** Returns the body of a request, with a field for each name that a parameter of any kind has. */
    static JsonType.Struct request() {
        List<String> kinds = FaultTable.all().stream().map(FaultType::name).toList();
        List<Property> fields = new ArrayList<>(List.of(
                optional(
                        "text",
                        String.class,
                        "The fault in the text form, such as isolate node-1; instead of all other fields."),
                optional(
                        "kind",
                        new JsonType.Choice(kinds),
                        "The kind of fault. GET /v1/fault-kinds lists its fields.")));
        fields.addAll(fields(""));
        injectable()
                .flatMap(type -> parameters(type))
                .map(Parameter::group)
                .filter(group -> !group.isEmpty())
                .distinct()
                .forEach(group -> fields.add(optional(
                        group,
                        new JsonType.Struct(
                                "Request" + Character.toUpperCase(group.charAt(0)) + group.substring(1), fields(group)),
                        "The " + group + " of a request fault.")));
        return new JsonType.Struct("NewFault", fields);
    }

    private static List<Property> fields(String group) {
        Map<String, List<Parameter>> byName = new LinkedHashMap<>();
        Map<String, Map<String, List<String>>> kindsByMeaning = new HashMap<>();
        injectable()
                .forEach(type -> parameters(type)
                        .filter(parameter -> parameter.group().equals(group))
                        .forEach(parameter -> {
                            byName.computeIfAbsent(parameter.name(), _ -> new ArrayList<>())
                                    .add(parameter);
                            kindsByMeaning
                                    .computeIfAbsent(parameter.name(), _ -> new LinkedHashMap<>())
                                    .computeIfAbsent(parameter.description(), _ -> new ArrayList<>())
                                    .add(type.name());
                        }));
        List<Property> fields = new ArrayList<>();
        byName.forEach((name, namesakes) -> {
            StringJoiner description = new StringJoiner(" ");
            Objects.requireNonNull(kindsByMeaning.get(name))
                    .forEach((meaning, kinds) -> description.add(String.join(", ", kinds) + ": " + meaning));
            Type element = element(namesakes);
            fields.add(optional(
                    name,
                    isArray(namesakes.getFirst()) ? new JsonType.ListOf(element) : element,
                    description.toString()));
        });
        return fields;
    }

    /** The first parameter with a name determines the type of its field. */
    private static Type element(List<Parameter> namesakes) {
        Parameter first = namesakes.getFirst();
        return switch (first.type()) {
            case SELECTOR, TEXT -> String.class;
            case DURATION -> accepts(first, Duration.ofSeconds(-1)) ? String.class : Duration.class;
            case INTEGER -> accepts(first, Long.MAX_VALUE) ? Long.class : Integer.class;
            case NUMBER -> Double.class;
            case BOOLEAN -> Boolean.class;
            case CHOICE ->
                new JsonType.Choice(namesakes.stream()
                        .flatMap(choice -> choice.choiceNames().stream())
                        .distinct()
                        .toList());
        };
    }

    private static boolean accepts(Parameter parameter, Object value) {
        try {
            return parameter.convert(value).equals(value);
        } catch (FaultArgumentException outOfRange) {
            return false;
        }
    }

    private static boolean isArray(Parameter parameter) {
        return GROUPS.contains(parameter.name()) || (parameter.isList() && !SINGLES.contains(parameter.name()));
    }

    private static Property optional(String name, Type type, String description) {
        return new Property(name, type, description, true, true);
    }

    /** Omits the parameter that only describes a callback of Java code. */
    private static Stream<Parameter> parameters(FaultType type) {
        return type.parameters().stream().filter(parameter -> !parameter.name().equals("java"));
    }

    private static Stream<FaultType> injectable() {
        return FaultTable.all().stream().filter(FaultType::isInjectable);
    }
}
