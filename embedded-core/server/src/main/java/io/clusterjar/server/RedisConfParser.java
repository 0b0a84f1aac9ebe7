package io.clusterjar.server;

import static io.clusterjar.engine.config.ConfigSource.readable;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigNames;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Parses {@code redis.conf} and the equivalent command-line options into a node's parameters. Supports {@code include}
 * and quoting, and reports errors with line numbers.
 */
final class RedisConfParser {
    private static final String BAD_DIRECTIVE = "Bad directive or wrong number of arguments";
    private static final String WRONG_ARGUMENT_COUNT = "wrong number of arguments";
    private static final int MAX_PORT = 65_535;

    private final ServerConfig config;
    private final boolean forSentinel;
    private final List<String> savePoints = new ArrayList<>();
    /** The line of each {@code rename-command}, for errors that are detected only when the node starts. */
    private final List<Line> renameLines = new ArrayList<>();

    private final List<Line> sentinelLines = new ArrayList<>();
    private final IncludeStack files = new IncludeStack();
    private final ServerDirectory directory;

    /**
     * A configuration line.
     *
     * @param source the file or other origin of the line
     * @param text the line with one char per byte
     */
    record Line(String source, int number, String text) {
        FatalConfigException error(String reason) {
            return new FatalConfigException(source, number, readable(text), reason);
        }

        /** Returns the arguments after the directive name. */
        List<String> arguments() {
            List<String> args = split(text);
            return args.subList(1, args.size());
        }
    }

    /** Parses into {@code config}. Paths are relative to {@code directory} until a {@code dir} directive changes it. */
    RedisConfParser(ServerConfig config, Path directory) {
        this(config, directory, false);
    }

    /** Also accepts {@code sentinel} directives if {@code forSentinel} is true. */
    RedisConfParser(ServerConfig config, Path directory, boolean forSentinel) {
        this.config = config;
        this.forSentinel = forSentinel;
        this.directory = new ServerDirectory(directory);
    }

    /** Returns the working directory after applying {@code dir}. */
    Path directory() {
        return directory.path();
    }

    /** Returns the {@code rename-command} lines in order. */
    List<Line> renameLines() {
        return List.copyOf(renameLines);
    }

    /** Returns the {@code sentinel} directives of all sources, in the order in which they were read. */
    List<Line> sentinelLines() {
        return List.copyOf(sentinelLines);
    }

    /**
     * Applies a file and the files that it includes.
     *
     * @throws IllegalArgumentException if the file cannot be read, or may not be included
     * @throws FatalConfigException if a line is invalid
     */
    void read(Path file) {
        IncludeStack.File opened;
        try {
            opened = ConfigFiles.read(file);
        } catch (UncheckedIOException e) {
            throw new IllegalArgumentException("Can't open config file '" + file + "': " + Disk.reason(e), e);
        }
        files.push(opened);
        read(opened.source());
        files.pop();
    }

    /**
     * Applies directives, such as those of the command line.
     *
     * @throws FatalConfigException if a line is invalid
     */
    void read(ConfigSource source) {
        int number = 0;
        for (String text : source.lines()) {
            Line line = new Line(source.name(), ++number, text.strip());
            if (line.text().isEmpty() || line.text().startsWith("#")) {
                continue;
            }
            try {
                apply(line);
            } catch (IllegalArgumentException e) {
                throw line.error(String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Validates the complete configuration.
     *
     * @throws FatalConfigException if directives conflict or the log file cannot be opened
     */
    void validate() {
        if (config.flag(ConfigKey.CLUSTER_ENABLED)
                && !config.text(ConfigKey.REPLICAOF).isEmpty()) {
            throw new FatalConfigException("replicaof directive not allowed in cluster mode");
        }
        String log = config.text(ConfigKey.LOGFILE);
        if (!log.isEmpty()) {
            checkLog(directory().resolve(log));
        }
    }

    /** Checks the log file early, because a later failure could not be logged. */
    private static void checkLog(Path log) {
        try {
            Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        } catch (IOException e) {
            throw new FatalConfigException("Can't open the log file: " + ConfigFiles.reason(e));
        }
    }

    private void apply(Line line) {
        List<String> args = split(line.text());
        String name = args.get(0).toLowerCase(Locale.ROOT);
        List<String> values = args.subList(1, args.size());
        ConfigKey key = config.find(name);
        if (key != null) {
            parameter(key, name, values);
        } else if (name.equals("sentinel")) {
            sentinel(line, values);
        } else if (values.isEmpty() || values.size() > 1 && ConfigNames.isDeprecated(name)) {
            throw new IllegalArgumentException(BAD_DIRECTIVE);
        } else if (!ConfigNames.isDeprecated(name)) {
            switch (name) {
                case "include" -> include(values);
                case "rename-command" -> rename(line, values);
                case "user" ->
                    set(name, values.stream().map(RedisConfParser::quote).collect(Collectors.joining(" ")));
                default -> set(name, String.join(" ", values));
            }
        }
    }

    private void parameter(ConfigKey key, String name, List<String> values) {
        if (!key.multi() && values.size() != 1) { // otherwise a trailing comment would become part of the value
            throw new IllegalArgumentException(WRONG_ARGUMENT_COUNT);
        }
        String value = String.join(" ", values);
        switch (key) {
            case SAVE -> save(value);
            case DIR -> changeTo(readable(value));
            case REPLICAOF -> replicate(values.size() == 1 ? split(value) : values);
            case CLIENT_OUTPUT_BUFFER_LIMIT -> set(name, values.isEmpty() ? config.text(key) : value);
            default -> set(name, value);
        }
    }

    /** Ignores a bare {@code sentinel}, which Redis treats as its {@code --sentinel} option. */
    private void sentinel(Line line, List<String> values) {
        if (values.isEmpty()) {
            return;
        }
        if (!forSentinel) {
            throw new IllegalArgumentException("sentinel directive while not in sentinel mode");
        }
        sentinelLines.add(line);
    }

    /** Quotes an ACL rule that would otherwise not be a single argument, such as a password with a space. */
    private static String quote(String word) {
        boolean plain = !word.isEmpty() && word.chars().allMatch(c -> c > ' ' && c != '"' && c != '\'');
        return plain ? word : QuotedText.of(Bytes.latin1(word));
    }

    private void set(String name, String value) {
        try {
            config.setByteString(name, value);
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            String valuePrefix = "=" + readable(value) + ": "; // omitted, because the report already shows the line
            int end = reason.indexOf(valuePrefix);
            throw new IllegalArgumentException(
                    reason.startsWith("Unknown parameter ")
                            ? BAD_DIRECTIVE + ": " + reason
                            : end < 0 ? reason : reason.substring(end + valuePrefix.length()),
                    e);
        }
    }

    /** Splits a line into arguments, with one char per byte. */
    private static List<String> split(String line) {
        try {
            return InlineArgs.of(Bytes.latin1(line));
        } catch (RespProtocolException e) {
            throw new IllegalArgumentException("Unbalanced quotes in configuration line");
        }
    }

    /** Accumulates save points. An empty value clears the earlier ones. */
    private void save(String points) {
        if (points.isEmpty()) {
            savePoints.clear();
        } else {
            savePoints.add(points);
        }
        set("save", String.join(" ", savePoints));
    }

    private void replicate(List<String> master) {
        if (master.size() != 2) {
            throw new IllegalArgumentException(WRONG_ARGUMENT_COUNT);
        }
        String address = String.join(" ", master);
        if (address.equalsIgnoreCase("no one")) {
            config.set(ConfigKey.REPLICAOF, "");
            return;
        }
        String port = master.get(1);
        if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT) {
            throw new IllegalArgumentException("Invalid master port");
        }
        config.set(ConfigKey.REPLICAOF, address);
    }

    private void rename(Line line, List<String> names) {
        if (names.size() != 2) {
            throw new IllegalArgumentException(BAD_DIRECTIVE);
        }
        config.setByteString(
                "rename-command", names.get(0) + " " + (names.get(1).isEmpty() ? "\"\"" : names.get(1)));
        renameLines.add(line);
    }

    private void changeTo(String path) {
        try {
            directory.changeTo(Path.of(directory.checkDirectory(path)));
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException("Can't chdir to '" + path + "': " + e.reason(), e);
        }
        config.set(ConfigKey.DIR, directory().toString());
    }

    private void include(List<String> patterns) {
        if (patterns.size() != 1) {
            throw new IllegalArgumentException(BAD_DIRECTIVE);
        }
        IncludePattern.expand(directory(), readable(patterns.get(0))).forEach(this::read);
    }
}
