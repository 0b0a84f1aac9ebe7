package io.clusterjar.engine.config;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** The definition of a module's parameter. It is immutable; {@link ModuleSettings} holds the values. */
public final class ModuleParameter {
    private enum Kind {
        NUMBER,
        FLAG,
        CHOICE,
        TEXT
    }

    private final String name;
    private final Kind kind;
    private final String defaultValue;
    private final long min;
    private final long max;
    private final List<String> choices;
    private final UnaryOperator<String> normalizer;
    private final boolean immutable;
    private final boolean fixed;

    private ModuleParameter(String name, Kind kind, String defaultValue, long min, long max, List<String> choices) {
        this(name, kind, defaultValue, min, max, choices, UnaryOperator.identity());
    }

    private ModuleParameter(
            String name,
            Kind kind,
            String defaultValue,
            long min,
            long max,
            List<String> choices,
            UnaryOperator<String> normalizer) {
        this.name = name;
        this.kind = kind;
        this.defaultValue = defaultValue;
        this.min = min;
        this.max = max;
        this.choices = choices;
        this.normalizer = normalizer;
        immutable = false;
        fixed = false;
    }

    private ModuleParameter(ModuleParameter other, boolean immutable, boolean fixed) {
        name = other.name;
        kind = other.kind;
        defaultValue = other.defaultValue;
        min = other.min;
        max = other.max;
        choices = other.choices;
        normalizer = other.normalizer;
        this.immutable = immutable;
        this.fixed = fixed;
    }

    public static ModuleParameter number(String name, long defaultValue, long min, long max) {
        return new ModuleParameter(name, Kind.NUMBER, Long.toString(defaultValue), min, max, List.of());
    }

    public static ModuleParameter flag(String name, boolean defaultValue) {
        return new ModuleParameter(name, Kind.FLAG, defaultValue ? "yes" : "no", 0, 0, List.of("yes", "no"));
    }

    /** Defines a parameter whose value is one of some lower-case words. */
    public static ModuleParameter choice(String name, String defaultValue, String... choices) {
        return new ModuleParameter(name, Kind.CHOICE, defaultValue, 0, 0, List.of(choices));
    }

    public static ModuleParameter text(String name, String defaultValue) {
        return new ModuleParameter(name, Kind.TEXT, defaultValue, 0, 0, List.of());
    }

    /**
     * Defines a parameter with its own syntax or error texts.
     *
     * @param normalizer returns a value as {@code CONFIG GET} shows it, or throws {@link InvalidConfigException}
     */
    public static ModuleParameter text(String name, String defaultValue, UnaryOperator<String> normalizer) {
        return new ModuleParameter(name, Kind.TEXT, defaultValue, 0, 0, List.of(), normalizer);
    }

    /** Returns a copy that {@code CONFIG SET} cannot change. */
    public ModuleParameter immutable() {
        return new ModuleParameter(this, true, fixed);
    }

    /** Returns a copy that accepts only its default value, because its effect is not implemented. */
    public ModuleParameter fixed() {
        return new ModuleParameter(this, immutable, true);
    }

    public String name() {
        return name;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public boolean isImmutable() {
        return immutable;
    }

    /** Returns true if only the default value is accepted. */
    public boolean isFixed() {
        return fixed;
    }

    /** Returns the value as {@code CONFIG GET} shows it, or throws {@link InvalidConfigException}. */
    String normalize(String value) {
        String normal =
                switch (kind) {
                    case NUMBER -> Long.toString(parseNumber(value));
                    case FLAG -> choose(value, "argument must be 'yes' or 'no'");
                    case CHOICE ->
                        choose(value, "argument(s) must be one of the following: " + String.join(", ", choices));
                    case TEXT -> normalizer.apply(value);
                };
        if (fixed && !normal.equals(defaultValue)) {
            throw new InvalidConfigException("only the default value '" + defaultValue + "' is supported");
        }
        return normal;
    }

    private String choose(String value, String error) {
        String lower = value.toLowerCase(Locale.ROOT);
        if (!choices.contains(lower)) {
            throw new InvalidConfigException(error);
        }
        return lower;
    }

    private long parseNumber(String value) {
        long number;
        try {
            number = Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new InvalidConfigException("argument couldn't be parsed into an integer");
        }
        if (number < min || number > max) {
            throw new InvalidConfigException("argument must be between " + min + " and " + max + " inclusive");
        }
        return number;
    }

    @Override
    public String toString() {
        return name;
    }
}
