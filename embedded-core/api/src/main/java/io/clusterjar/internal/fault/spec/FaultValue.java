package io.clusterjar.internal.fault.spec;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.runtime.virtualnet.LinkRule;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The description of one fault: a row of {@link FaultTable} and its valid arguments. {@link FaultSpec} is its public
 * interface. Immutable.
 */
public final class FaultValue {
    private final FaultType type;
    private final Map<String, Object> arguments;

    private FaultValue(FaultType type, Map<String, Object> arguments) {
        this.type = type;
        this.arguments = Collections.unmodifiableMap(arguments);
    }

    /**
     * Converts and validates the arguments, and adds the defaults. A null value counts as omitted.
     *
     * @throws FaultArgumentException if an argument is invalid, unknown or missing
     */
    public static FaultValue of(Kind kind, Map<String, ?> given) {
        return of(FaultTable.of(kind), given);
    }

    private static FaultValue of(FaultType type, Map<String, ?> given) {
        for (String name : given.keySet()) {
            type.parameter(name);
        }
        Map<String, Object> arguments = new LinkedHashMap<>();
        for (Parameter parameter : type.parameters()) {
            String name = parameter.name();
            Object value = given.get(name);
            value = value == null ? parameter.defaultValue() : parameter.convert(value);
            if (value != null) {
                arguments.put(name, value);
            } else if (parameter.isRequired()) {
                String what = parameter.isPositional() ? "the target " + name : name + "=";
                throw new FaultArgumentException(name, what + " is missing. " + parameter.description());
            }
        }
        FaultValue fault = new FaultValue(type, arguments);
        type.checkCombination(fault);
        return fault;
    }

    /** Like {@link #of(Kind, Map)}, with names and values in turn. */
    public static FaultValue of(Kind kind, @Nullable Object... namesAndValues) {
        return of(kind, put(new LinkedHashMap<>(), namesAndValues));
    }

    /** Like {@link #of(Kind, Object...)}, for a fault whose target is {@code node}: a selector or a name. */
    public static FaultValue ofNode(Kind kind, Object node, @Nullable Object... namesAndValues) {
        return of(kind, put(new LinkedHashMap<>(Map.of("node", node)), namesAndValues));
    }

    public static FaultValue of(FaultSpec spec) {
        return new FaultValue(FaultTable.of(spec.faultKind()), spec.arguments());
    }

    /** Returns a copy with other arguments, given as names and values in turn. */
    public FaultValue with(@Nullable Object... namesAndValues) {
        return of(type, put(new LinkedHashMap<>(arguments), namesAndValues));
    }

    private static Map<String, ?> put(Map<String, @Nullable Object> map, @Nullable Object... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return map;
    }

    /** Returns a copy with each selector transformed. */
    public FaultValue withSelectors(UnaryOperator<Selector> mapper) {
        Map<String, Object> mapped = new LinkedHashMap<>(arguments);
        mapped.replaceAll((_, value) -> value instanceof Selector selector ? mapper.apply(selector) : value);
        return of(type, mapped);
    }

    public FaultSpec spec() {
        return FaultSpec.of(kind(), arguments);
    }

    public FaultType type() {
        return type;
    }

    public Kind kind() {
        return type.kind();
    }

    /** Returns the arguments in the order of the parameters. An optional one without a default may be absent. */
    public Map<String, Object> arguments() {
        return arguments;
    }

    public boolean has(String name) {
        return arguments.containsKey(name);
    }

    /** Returns true if the argument is present and differs from its default. */
    public boolean isSet(String name) {
        return has(name) && !get(name, Object.class).equals(type.parameter(name).defaultValue());
    }

    public <T> T get(String name, Class<T> valueType) {
        return valueType.cast(Objects.requireNonNull(arguments.get(name), name));
    }

    /** Returns the elements of a list, or none if the argument is absent. */
    public <T> List<T> list(String name, Class<T> elementType) {
        List<?> values = (List<?>) arguments.getOrDefault(name, List.of());
        return values.stream().map(elementType::cast).toList();
    }

    public Selector selector(String name) {
        return get(name, Selector.class);
    }

    public Duration duration(String name) {
        return get(name, Duration.class);
    }

    public long integer(String name) {
        return get(name, Long.class);
    }

    public double number(String name) {
        return get(name, Double.class);
    }

    public String text(String name) {
        return get(name, String.class);
    }

    /** Returns the arguments that are selectors. */
    public List<Selector> selectors() {
        List<Selector> selectors = new ArrayList<>();
        for (Object argument : arguments.values()) {
            if (argument instanceof Selector selector) {
                selectors.add(selector);
            }
        }
        return Collections.unmodifiableList(selectors);
    }

    /** Returns the names of the client views that the fault targets. */
    public List<String> clientNames() {
        List<String> names = new ArrayList<>();
        for (Selector selector : selectors()) {
            names.addAll(selector.clientNames());
        }
        if (has("client")) {
            names.add(text("client"));
        }
        return List.copyOf(names);
    }

    /** Returns the clients whose process this fault acts on, and which therefore must be application instances. */
    public List<String> instanceNames() {
        return has("node") ? selector("node").clientNames() : List.of();
    }

    /** Returns the rule that a partition or link fault applies. */
    @SuppressWarnings("exports") // only this module calls it
    public LinkRule.Factory linkRule() {
        return type.ruleOf(this);
    }

    /** Returns true if the fault delays traffic, which then needs a running clock. */
    public boolean delaysTraffic() {
        return type.delays() || has("delay");
    }

    /** Returns true if chance or timing decides which traffic the fault affects. */
    public boolean isRandom() {
        return type.isRandom() || isSet("share");
    }

    void requireAtMostOne(List<String> names) {
        List<String> given = names.stream().filter(this::isSet).toList();
        if (given.size() > 1) {
            throw new FaultArgumentException(given.get(1), given.get(1) + " cannot be combined with " + given.get(0));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FaultValue that && kind() == that.kind() && arguments.equals(that.arguments);
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /** Returns the text form. */
    @Override
    public String toString() {
        return FaultSyntax.format(this);
    }
}
