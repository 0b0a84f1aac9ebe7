package io.clusterjar.edge.internal.options;

import io.clusterjar.StartFailedException;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeOption.Kind;
import io.clusterjar.engine.util.TextDecoder;
import io.clusterjar.frameworks.OptionType;
import io.clusterjar.frameworks.RedisParameters;
import io.clusterjar.internal.settings.UserFile;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machine that Spring properties or a command line declare. An invalid setting causes an {@link
 * IllegalArgumentException} that names it as the user typed it, and never contains a secret. Not thread-safe.
 */
public final class EdgeDescription {
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^\\]]+]|[^:/@\\s]+):([0-9]{1,9})");

    /** The names of the options that must not be empty. */
    private static final Pattern PROTECTIVE = Pattern.compile(
            "directory|peers|replica-of|outbox|backup-directory|confirm-replies|config-file|.*(password|acl|tls).*");

    private final List<EdgeOption> table;
    private final Function<EdgeOption, String> spelling;
    private final Map<String, Value> values = new LinkedHashMap<>();

    /**
     * Creates an empty description.
     *
     * @param table one of the tables of {@link EdgeOptions}
     * @param spelling returns the name by which messages refer to an option that is not set
     */
    public EdgeDescription(List<EdgeOption> table, Function<EdgeOption, String> spelling) {
        this.table = table;
        this.spelling = spelling;
    }

    /**
     * Sets an option. Blank texts leave it unset. For an option that protects data, they are an error, because they
     * usually come from a variable that was meant to be set.
     *
     * @param label the property, flag or variable as the user typed it
     * @param texts one text, unless the option is repeatable
     */
    public void set(EdgeOption option, String label, List<String> texts) {
        List<String> given = texts.stream()
                .filter(text -> !text.isBlank())
                .map(text -> option.kind() == Kind.SECRET ? text : text.strip())
                .toList();
        if (PROTECTIVE.matcher(option.name()).matches()) {
            if (given.isEmpty()) {
                throw new IllegalArgumentException(label + " is empty. Give it a value, or leave it out");
            } else if (texts.stream()
                    .flatMap(text -> option.kind() == Kind.WORDS ? Arrays.stream(text.split(",", -1)) : Stream.of(text))
                    .anyMatch(String::isBlank)) {
                throw new IllegalArgumentException(label + " has an empty entry. Give it a value, or remove it");
            }
        }
        if (!given.isEmpty()) {
            values.put(option.name(), new Value(option, label, given));
        }
    }

    /** Returns true if the option of this name is set. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns a builder with all settings. It reads the files that contain secrets. */
    public EdgeRedisBuilder builder() {
        EdgeRedisBuilder builder =
                EdgeRedis.builder(required(EdgeOptions.DIRECTORY).path());
        for (EdgeOption option : table) {
            Value value = values.get(option.name());
            BiConsumer<EdgeRedisBuilder, Value> setter = option.setter();
            if (value != null && setter != null) {
                try {
                    setter.accept(builder, value);
                } catch (IllegalArgumentException e) {
                    throw value.labelled(e);
                }
            }
        }
        return builder;
    }

    /** Returns the machine that the options of {@link EdgeOptions#MEMBER} name. */
    public Upstream member() {
        Value address = required("member");
        try {
            return EdgeOptions.upstream(address);
        } catch (IllegalArgumentException e) {
            throw address.labelled(e);
        }
    }

    /** Returns the option that a table requires, and checks the combination of the others. */
    private Value required(String name) {
        Value value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException(labelOf(name) + " is required");
        }
        values.values().forEach(Value::checkCombination);
        return value;
    }

    /** Starts a builder from {@link #builder()}, and replaces the builder's names for options in its errors. */
    public EdgeRedis start(EdgeRedisBuilder builder) {
        try {
            return builder.start();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(withLabels(String.valueOf(e.getMessage())), e);
        } catch (StartFailedException e) {
            String message = withLabels(String.valueOf(e.getMessage()));
            throw message.equals(e.getMessage()) ? e : new StartFailedException(message, e);
        }
    }

    private String withLabels(String message) {
        String result = message.replace("EdgeRedis.builder(..)", labelOf(EdgeOptions.DIRECTORY));
        result = result.replaceAll(
                        "\\bconfig\\(\"([\\w-]+)\", \"(\\w+)\"\\)",
                        spelled("config").startsWith("--") ? "--config $1=$2" : spelled("config") + ".$1=$2")
                .replace("tls(Path.of(\"tls\"))", spelled("tls-directory") + "=tls");
        for (EdgeOption option : table) {
            if (option.setter() == null) {
                continue;
            }
            // A word in camel case is a method. Any other is one only before parentheses, or with the option's value.
            String method = option.method();
            Value value = values.get(option.name());
            String assigned = value == null ? "" : "|(?==" + Pattern.quote(String.join(" ", value.words())) + ")";
            String suffix = "(\\(\\.\\.\\)" + (method.matches("[a-z]+") ? assigned : "|\\b") + ")";
            result = result.replaceAll("(?<![^ ])" + method + suffix, Matcher.quoteReplacement(labelOf(option.name())));
        }
        return result;
    }

    private String labelOf(String name) {
        Value value = values.get(name);
        return value != null ? value.label : spelled(name);
    }

    private String spelled(String name) {
        return spelling.apply(table.stream()
                .filter(option -> option.name().equals(name))
                .findFirst()
                .orElseThrow());
    }

    /** The text of one option that is set, and its conversions. */
    public final class Value {
        private final EdgeOption option;
        private final String label;
        private final List<String> texts;

        private Value(EdgeOption option, String label, List<String> texts) {
            this.option = option;
            this.label = label;
            this.texts = texts;
        }

        private void checkCombination() {
            String owner = option.owner();
            if (!isOff() && owner != null && !has(owner)) {
                throw new IllegalArgumentException(label + " requires " + labelOf(owner));
            }
            if (option.kind() == Kind.SECRET) {
                without(option.name() + "-file");
            }
        }

        /** A builder's message starts with its own name for an argument. */
        private IllegalArgumentException labelled(IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            if (values.values().stream().anyMatch(value -> message.startsWith(value.label))) {
                return e;
            }
            Matcher argument = Pattern.compile("(\\w+)=([^ ]*)").matcher(message);
            if (option.kind() != Kind.PARAMETERS && argument.lookingAt()) {
                for (Value value : values.values()) {
                    if (value.option.method().equals(option.method())
                            && value.text().equals(argument.group(2))) {
                        return new IllegalArgumentException(value.label + message.substring(argument.end(1)), e);
                    }
                }
            }
            return new IllegalArgumentException(label + ": " + message, e);
        }

        String label() {
            return label;
        }

        EdgeOption option() {
            return option;
        }

        /** Returns the value of another option, or null if that is not set. */
        @Nullable
        Value find(String name) {
            return values.get(name);
        }

        /** Returns the value of an option that this one requires. */
        Value with(String name) {
            Value other = values.get(name);
            if (other == null) {
                throw new IllegalArgumentException(label + " requires " + labelOf(name));
            }
            return other;
        }

        /** Returns this value, provided that another option is not set. */
        Value without(String name) {
            if (has(name)) {
                throw new IllegalArgumentException(label + " and " + labelOf(name) + " exclude each other; remove one");
            }
            return this;
        }

        String text() {
            return texts.getFirst();
        }

        <T> T as(OptionType<T> type) {
            return Objects.requireNonNull(type.convert(label, text()));
        }

        /** Returns true for a flag that is false. */
        boolean isOff() {
            return option.kind() == Kind.FLAG && OptionType.FLAG.convert(label, text()) == null;
        }

        long positive() {
            long number = as(OptionType.LONG);
            if (number < 1) {
                throw new IllegalArgumentException(label + "=" + number + " must be at least 1");
            }
            return number;
        }

        String[] words() {
            return texts.stream()
                    .flatMap(text -> Arrays.stream(text.split("[,\\s]+")))
                    .filter(word -> !word.isEmpty())
                    .toArray(String[]::new);
        }

        Map<String, String> parameters() {
            // Only the name of a malformed line may be shown, as in "requirepass secret".
            List<String> lines = texts.stream()
                    .map(line -> line.matches("(?s)[^=\\s]*\\s*=.*") ? line : line.split("\\s", 2)[0])
                    .toList();
            return RedisParameters.parse(label, lines, true);
        }

        Upstream server() {
            Matcher parts = ADDRESS.matcher(text());
            if (!parts.matches()) {
                // A URL can contain a password.
                String shown = text().contains("@") || text().contains("/") ? "" : "=" + text();
                throw new IllegalArgumentException(label + shown + " must have the form HOST:PORT");
            }
            return Upstream.at(parts.group(1), Integer.parseInt(parts.group(2)));
        }

        Path file() {
            return files().getFirst();
        }

        /** Returns files that must exist. */
        List<Path> files() {
            List<Path> files = texts.stream().map(this::toPath).toList();
            for (Path file : files) {
                if (!Files.exists(file)) {
                    throw new IllegalArgumentException(label + "=" + file + " does not exist");
                }
            }
            return files;
        }

        /** Returns a path that need not exist. */
        Path path() {
            return toPath(text());
        }

        private Path toPath(String text) {
            if (text.startsWith(UserFile.CLASSPATH)) {
                throw new IllegalArgumentException(label + "=" + text + " must be a path in the file system");
            }
            try {
                return Path.of(text);
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException(label + "=" + text + " is not a valid path: " + e.getReason(), e);
            }
        }

        /** Returns the only line of the file, without its byte order mark, line ending and trailing blank lines. */
        String secretInFile() {
            Path file = file();
            List<String> lines;
            try {
                lines = UserFile.of(file).text().lines().stream()
                        .filter(line -> !line.isEmpty())
                        .toList();
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(label + ": " + e.getMessage(), e);
            }
            while (lines.size() > 1 && lines.getLast().isBlank()) {
                lines = lines.subList(0, lines.size() - 1);
            }
            if (lines.size() != 1) {
                throw new IllegalArgumentException(
                        label + "=" + file + " must contain one line, but has " + lines.size());
            }
            return TextDecoder.utf8(label + "=" + file, lines.getFirst());
        }
    }
}
