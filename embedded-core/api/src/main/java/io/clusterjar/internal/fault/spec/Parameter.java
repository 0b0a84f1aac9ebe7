package io.clusterjar.internal.fault.spec;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.simulation.plan.Selector;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A parameter of a kind of fault. It converts, validates and formats its values. Immutable once the table has built it. */
public final class Parameter {
    /** The type of a value, or of each element of a list. */
    public enum Type {
        /** A {@link Selector}. */
        SELECTOR,
        /** A {@link Duration} of at most 50 years. */
        DURATION,
        /** A {@link Long}. */
        INTEGER,
        /** A {@link Double}. */
        NUMBER,
        /** A {@link Boolean}. */
        BOOLEAN,
        /** A {@link String}. */
        TEXT,
        /** A constant of a public enum, or a {@link String} from a fixed list. */
        CHOICE
    }

    private final String name;
    private final Type type;
    private final Range range;
    private final String description;
    private List<?> choices = List.of();
    private boolean list;
    private boolean positional;
    private boolean required = true;
    private @Nullable Object defaultValue;
    private String group = "";

    Parameter(String name, Type type, Range range, String description) {
        this.name = name;
        this.type = type;
        this.range = range;
        this.description = description;
    }

    static Parameter target(String name, Range range, String description) {
        Parameter target = new Parameter(name, Type.SELECTOR, range, description);
        target.positional = true;
        return target;
    }

    static Parameter choice(String name, Object[] choices, String description) {
        Parameter choice = new Parameter(name, Type.CHOICE, Range.ANY, description);
        choice.choices = List.of(choices);
        return choice;
    }

    static Parameter flag(String name, String description) {
        return new Parameter(name, Type.BOOLEAN, Range.ANY, description).orElse(false);
    }

    Parameter list() {
        list = true;
        return this;
    }

    Parameter optional() {
        required = false;
        return this;
    }

    Parameter orElse(Object value) {
        defaultValue = convert(value);
        return optional();
    }

    /** Makes this a list of choices that has all of them by default. */
    Parameter orAll() {
        defaultValue = choices;
        return list().optional();
    }

    Parameter in(String group) {
        this.group = group;
        return optional();
    }

    /** Returns the name in the text form and in the control API. */
    public String name() {
        return name;
    }

    public Type type() {
        return type;
    }

    /** Returns true if the value is a {@link List} of the type. */
    public boolean isList() {
        return list;
    }

    /** Returns true for a target, which the text form writes without its name. */
    public boolean isPositional() {
        return positional;
    }

    public boolean isRequired() {
        return required;
    }

    /** Returns the value of an omitted argument, or null if the argument is then absent or is required. */
    public @Nullable Object defaultValue() {
        return defaultValue;
    }

    /** Returns the text forms of the values of a {@link Type#CHOICE}. */
    public List<String> choiceNames() {
        return choices.stream().map(Parameter::kebabCase).toList();
    }

    /** Returns the valid values, such as {@code between 0 and 1}; empty if the type is the only restriction. */
    public String range() {
        return range.text();
    }

    /** Returns the name of the object that holds this parameter in the control API, or an empty string. */
    public String group() {
        return group;
    }

    /** Returns one sentence for users. */
    public String description() {
        return description;
    }

    /** Returns the text form of a converted value. */
    public String format(Object value) {
        if (value instanceof List<?> values) {
            return values.stream().map(this::format).collect(Collectors.joining(","));
        }
        return switch (type) {
            case DURATION -> Durations.format((Duration) value);
            case NUMBER ->
                Double.isFinite((Double) value)
                        ? BigDecimal.valueOf((Double) value)
                                .stripTrailingZeros()
                                .toPlainString()
                        : value.toString();
            case TEXT -> FaultSyntax.quote((String) value);
            case CHOICE -> kebabCase(value);
            case SELECTOR, INTEGER, BOOLEAN -> value.toString();
        };
    }

    /**
     * Converts and validates a value, which has the parameter's type or is a string. A collection gives the elements
     * of a list or the parts of a selector.
     *
     * @throws FaultArgumentException if the value is invalid
     */
    public Object convert(Object value) {
        try {
            return list ? convertList(value) : convertOne(value);
        } catch (IllegalArgumentException e) {
            throw new FaultArgumentException(name, Objects.requireNonNull(e.getMessage()));
        }
    }

    private List<?> convertList(Object value) {
        Collection<?> given = value instanceof Collection<?> all
                ? all
                : type == Type.CHOICE && value instanceof String text ? Arrays.asList(text.split(",")) : List.of(value);
        if (given.isEmpty() && (type == Type.CHOICE || !range().isEmpty())) {
            throw invalid("[]", "must not be empty");
        }
        List<Object> values = new ArrayList<>();
        for (Object element : given) {
            values.add(convertOne(element));
        }
        if (type != Type.CHOICE) {
            return List.copyOf(values);
        }
        List<Object> chosen = new ArrayList<>(choices);
        chosen.retainAll(values);
        return List.copyOf(chosen);
    }

    private Object convertOne(@Nullable Object value) {
        if (value == null) {
            throw invalid("null", "is not allowed");
        }
        Object converted = switch (type) {
            case SELECTOR -> selector(value);
            case DURATION -> TimeLimits.checkMagnitude(name, duration(value));
            case INTEGER, NUMBER -> number(value);
            case BOOLEAN -> choose(List.of(true, false), value);
            case TEXT -> value.toString();
            case CHOICE -> choose(choices, value);
        };
        if (!range.contains(converted)) {
            throw invalid(format(converted), "must be " + range.text());
        }
        return converted;
    }

    private Selector selector(Object value) {
        if (value instanceof Collection<?> parts) {
            return parts.stream()
                    .map(part -> part instanceof Selector selector ? selector : Selector.parse(String.valueOf(part)))
                    .reduce(Selector::and)
                    .orElseThrow(() -> invalid("[]", "must not be empty"));
        }
        return value instanceof Selector selector ? selector : Selector.parse(value.toString());
    }

    private Duration duration(Object value) {
        if (value instanceof Duration duration) {
            return duration;
        }
        if (value.toString().matches("-?[0-9.]{1,20}")) {
            throw invalid(value, "needs a unit, such as " + value + "ms or " + value + "s");
        }
        return Durations.parseSigned(name, value.toString());
    }

    private Object number(Object value) {
        if (type == Type.INTEGER ? value instanceof Long : value instanceof Double) {
            return value;
        }
        try {
            return type == Type.INTEGER ? (Object) Long.valueOf(value.toString()) : Double.valueOf(value.toString());
        } catch (NumberFormatException _) {
            throw invalid(value, type == Type.INTEGER ? "must be an integer" : "must be a number");
        }
    }

    private Object choose(List<?> all, Object value) {
        if (all.contains(value)) {
            return value;
        }
        for (Object choice : all) {
            if (kebabCase(choice).equals(kebabCase(value))) {
                return choice;
            }
        }
        throw invalid(
                value,
                "must be one of " + all.stream().map(Parameter::kebabCase).toList());
    }

    private IllegalArgumentException invalid(Object value, String problem) {
        return new IllegalArgumentException(name + "=" + value + " " + problem);
    }

    /** Returns the text form of an enum constant or another choice. */
    public static String kebabCase(Object value) {
        String text = value instanceof Enum<?> constant ? constant.name() : value.toString();
        return text.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
