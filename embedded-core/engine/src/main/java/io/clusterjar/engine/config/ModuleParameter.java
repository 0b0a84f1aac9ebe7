package io.clusterjar.engine.config;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The definition of a module's parameter. It is immutable; {@link ModuleSettings} holds the values. */
public final class ModuleParameter {
    private enum Kind {
        NUMBER,
        FLAG,
        CHOICE,
        TEXT
    }

    private enum Trait {
        IMMUTABLE,
        FIXED,
        RECENT,
        UNLIMITED_BY_ARGUMENT
    }

    private final String name;
    private final Kind kind;
    private final String defaultValue;
    private final long min;
    private final long max;
    private final List<String> choices;
    private final UnaryOperator<String> normalizer;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final List<String> arguments;
    private final @Nullable String ignoreReason;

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
        arguments = List.of();
        ignoreReason = null;
    }

    private ModuleParameter(ModuleParameter other, List<String> arguments, @Nullable String ignoreReason) {
        name = other.name;
        kind = other.kind;
        defaultValue = other.defaultValue;
        min = other.min;
        max = other.max;
        choices = other.choices;
        normalizer = other.normalizer;
        traits.addAll(other.traits);
        this.arguments = arguments;
        this.ignoreReason = ignoreReason;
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
        return with(Trait.IMMUTABLE);
    }

    /** Returns a copy that accepts only its default value, because its effect is not implemented. */
    public ModuleParameter fixed() {
        return with(Trait.FIXED);
    }

    /** Returns a copy that is validated and stored, but is one of the {@link ServerConfig#ignoredParameters()}. */
    public ModuleParameter ignored(String reason) {
        return new ModuleParameter(this, arguments, reason);
    }

    /** Returns a copy that every version accepts, but that a pattern matches before Redis 8.8 only once it is set. */
    public ModuleParameter recent() {
        return with(Trait.RECENT);
    }

    /** Returns a copy that these upper-case arguments of {@code loadmodule} also set, as they did before Redis 8. */
    public ModuleParameter argument(String... names) {
        return new ModuleParameter(
                this, Stream.concat(arguments.stream(), Stream.of(names)).toList(), ignoreReason);
    }

    /** Returns a copy whose {@link #argument} selects the maximum with -1. */
    public ModuleParameter unlimitedByArgument() {
        return with(Trait.UNLIMITED_BY_ARGUMENT);
    }

    private ModuleParameter with(Trait trait) {
        ModuleParameter copy = new ModuleParameter(this, arguments, ignoreReason);
        copy.traits.add(trait);
        return copy;
    }

    public String name() {
        return name;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public boolean isImmutable() {
        return traits.contains(Trait.IMMUTABLE);
    }

    /** Returns true if only the default value is accepted. */
    public boolean isFixed() {
        return traits.contains(Trait.FIXED);
    }

    public boolean isRecent() {
        return traits.contains(Trait.RECENT);
    }

    /** Returns the reason why the parameter has no effect, or null if it has one. */
    @Nullable
    String ignoreReason() {
        return ignoreReason;
    }

    boolean isFlag() {
        return kind == Kind.FLAG;
    }

    boolean hasArgument(String upperCaseName) {
        return arguments.contains(upperCaseName);
    }

    /** Works like {@link #normalize}, for the value of an {@link #argument}. */
    String normalizeArgument(String value) {
        return traits.contains(Trait.UNLIMITED_BY_ARGUMENT) && value.equals("-1")
                ? Long.toString(max)
                : normalize(value);
    }

    /** Returns the value as {@code CONFIG GET} shows it, or throws {@link InvalidConfigException}. */
    String normalize(String value) {
        String normal = switch (kind) {
            case NUMBER -> Long.toString(parseNumber(value));
            case FLAG -> choose(value, "argument must be 'yes' or 'no'");
            case CHOICE -> choose(value, "argument(s) must be one of the following: " + String.join(", ", choices));
            case TEXT -> normalizer.apply(value);
        };
        if (isFixed() && !normal.equals(defaultValue)) {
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
        } catch (NumberFormatException _) {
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
