package io.clusterjar.engine.config;

import static io.clusterjar.engine.util.Bytes.fromByteString;

import io.clusterjar.engine.profile.ConfigFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses {@code redis.conf} and the equivalent command-line options into a node's parameters. Supports {@code include}
 * and quoting, and reports errors with line numbers. The server and the builders share it; each supplies a {@link Host}.
 * Used by one thread.
 */
public final class RedisConfParser {
    private static final String BAD_DIRECTIVE = "Bad directive or wrong number of arguments";
    private static final String WRONG_ARGUMENT_COUNT = "wrong number of arguments";
    private static final int MAX_PORT = 65_535;
    private static final int MAX_LISTED_DIRECTIVES = 50;
    /** The directives that are no parameters, and one that the builders skip. */
    private static final List<String> OTHER_DIRECTIVES =
            List.of("include", "loadmodule", "rename-command", "sentinel", "user", "maxheap");

    private final ServerConfig config;
    private final boolean forSentinel;
    private final List<String> savePoints = new ArrayList<>();
    /** The line of each {@code rename-command}, for errors that are detected only when the node starts. */
    private final List<Line> renameLines = new ArrayList<>();

    private final List<Line> sentinelLines = new ArrayList<>();
    /** The lines that are known so far, including unread ones. A recommended version must accept them all. */
    private final List<Line> knownLines = new ArrayList<>();

    private final Map<Line, LaterDirective> laterLines = new LinkedHashMap<>();
    private final IncludeStack files = new IncludeStack();
    private final Host host;

    /** The file access of the parser's user. Its methods throw {@link IllegalArgumentException} to reject the line. */
    public interface Host {
        /** Passes the files that an {@code include} directive names to {@code reader}, in order. */
        void include(String pattern, Consumer<IncludeStack.File> reader);

        /** Applies a {@code dir} directive and returns the new working directory. */
        String changeDirectory(String path);

        /** Returns the way to select a server version, to complete "select one with". */
        String versionOption();

        /** Receives a directive of a later release. By default, it is skipped if it has no effect. */
        default void onLaterDirective(Line line, LaterDirective directive) {
            var _ = directive.reasonToSkip();
        }

        /** Returns true if the host has consumed the line, which the parser then skips. */
        default boolean intercept(Line line) {
            return false;
        }
    }

    /**
     * A configuration line.
     *
     * @param source the file or other origin of the line
     * @param text the line with one char per byte
     */
    public record Line(String source, int number, String text) {
        public FatalConfigException error(String reason) {
            return new FatalConfigException(source, number, fromByteString(text), reason);
        }

        /** Returns the directive name in lower case. */
        public String name() {
            return split(text).get(0).toLowerCase(Locale.ROOT);
        }

        /** Returns the arguments after the directive name. */
        public List<String> arguments() {
            List<String> args = split(text);
            return args.subList(1, args.size());
        }
    }

    /** Parses into {@code config}. Accepts {@code sentinel} directives if {@code forSentinel} is true. */
    public RedisConfParser(ServerConfig config, Host host, boolean forSentinel) {
        this.config = config;
        this.forSentinel = forSentinel;
        this.host = host;
    }

    /** Returns the {@code rename-command} lines in order. */
    public List<Line> renameLines() {
        return List.copyOf(renameLines);
    }

    /** Returns the {@code sentinel} directives of all sources, in the order in which they were read. */
    public List<Line> sentinelLines() {
        return List.copyOf(sentinelLines);
    }

    /**
     * Applies a file and the files that it includes.
     *
     * @throws IllegalArgumentException if the file may not be included
     * @throws FatalConfigException if a line is invalid
     */
    public void read(IncludeStack.File opened) {
        files.push(opened);
        read(opened.source());
        files.pop();
    }

    /**
     * Applies directives, such as those of the command line.
     *
     * @throws FatalConfigException if a line is invalid
     */
    public void read(ConfigSource source) {
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String text : source.lines()) {
            Line line = new Line(source.name(), ++number, text.strip());
            if (!line.text().isEmpty() && !line.text().startsWith("#")) {
                lines.add(line);
            }
        }
        expect(lines);
        for (Line line : lines) {
            read(line);
        }
    }

    /** Announces lines that will be passed to {@link #read(Line)}, so that an error recommends a version for all. */
    public void expect(List<Line> lines) {
        knownLines.addAll(lines);
    }

    /** Returns true if this is a sentinel's parser and the line concerns modules, which no sentinel loads. */
    public boolean isSkippedBySentinel(Line line) {
        String name = line.name();
        if (!forSentinel || line.arguments().isEmpty() || config.find(name) != null || config.isRetired(name)) {
            return false;
        }
        return switch (name) {
            case "sentinel", "include", "rename-command", "user" -> false;
            case "loadmodule" -> true;
            default -> name.contains(".") || config.profile().has(ConfigFeature.UNPREFIXED_MODULE_PARAMETERS);
        };
    }

    /**
     * Applies one line that is neither blank nor a comment.
     *
     * @throws FatalConfigException if it is invalid
     */
    public void read(Line line) {
        try {
            if (!host.intercept(line)) {
                apply(line);
            }
        } catch (IllegalArgumentException e) {
            throw line.error(String.valueOf(e.getMessage()));
        }
    }

    private void apply(Line line) {
        String name = line.name();
        List<String> values = line.arguments();
        ConfigKey key = config.find(name);
        if (key != null) {
            parameter(key, name, values);
        } else if (name.equals("sentinel")) {
            sentinel(line, values);
        } else if (values.isEmpty() || values.size() > 1 && config.isRetired(name)) {
            throw new IllegalArgumentException(BAD_DIRECTIVE);
        } else if (!isSkippedBySentinel(line)) {
            switch (name) {
                case "include" -> include(values);
                case "rename-command" -> rename(line, values);
                case "user" ->
                    set(name, values.stream().map(QuotedText::ifNeeded).collect(Collectors.joining(" ")));
                case ServerConfig.LOAD_MODULE -> loadModule(values);
                default -> otherParameter(line, name, String.join(" ", values));
            }
        }
    }

    private void otherParameter(Line line, String name, String value) {
        LaterDirective later = LaterDirective.of(name, value).orElse(null);
        if (later == null) {
            requestOwner(name);
            set(name, value);
            return;
        }
        if (later.isDefault()) {
            laterLines.values().removeIf(earlier -> earlier.name().equals(name) && !earlier.isDefault());
        }
        laterLines.put(line, later);
    }

    /**
     * Passes the directives of later releases to the host. Call it after the last line, which can reset one of them.
     *
     * @throws FatalConfigException if the host refuses one
     */
    public void applyLaterDirectives() {
        laterLines.forEach((line, later) -> {
            try {
                host.onLaterDirective(line, later);
            } catch (IllegalArgumentException e) {
                throw line.error(e.getMessage() + otherUnknownDirectives(later.name()));
            }
        });
    }

    /** Lists the other lines that no version accepts, so that the user can correct the file in one step. */
    private String otherUnknownDirectives(String reported) {
        List<String> unknown = new ArrayList<>();
        for (Line line : knownLines) {
            setting(line)
                    .filter(setting -> !setting.getKey().equals(reported) && isUnknown(setting))
                    .filter(_ -> !isSkippedBySentinel(line))
                    .forEach(setting -> unknown.add(
                            fromByteString(setting.getKey()) + " (" + line.source() + ":" + line.number() + ")"));
        }
        if (unknown.size() > MAX_LISTED_DIRECTIVES) {
            int more = unknown.size() - MAX_LISTED_DIRECTIVES;
            unknown.subList(MAX_LISTED_DIRECTIVES, unknown.size()).clear();
            unknown.add("and " + more + " more");
        }
        return unknown.isEmpty() ? "" : ". Also unknown: " + String.join(", ", unknown);
    }

    private boolean isUnknown(Map.Entry<String, String> setting) {
        String name = setting.getKey();
        return LaterDirective.of(name, setting.getValue())
                .map(later -> !later.isDefault())
                .orElseGet(() -> !OTHER_DIRECTIVES.contains(name)
                        && !config.isRetired(name)
                        && !Modules.hasParameter(name)
                        && config.find(name) == null
                        && !existsInAnyVersion(name));
    }

    private void loadModule(List<String> values) {
        config.modules().load(fromByteString(values.get(0)), values.subList(1, values.size()));
    }

    /** Lets a module's parameter precede the {@code loadmodule} line. */
    private void requestOwner(String parameter) {
        KnownModule owner = KnownModule.ofParameter(parameter);
        if (owner == null) {
            return;
        }
        for (Line line : knownLines) {
            String[] words = line.text().replace("\"", "").replace("'", "").split("\\s+", 2);
            if (words.length == 2
                    && words[0].equalsIgnoreCase(ServerConfig.LOAD_MODULE)
                    && KnownModule.ofFile(words[1]) == owner) {
                config.modules().request(owner.id());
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
            case DIR -> config.set(key, host.changeDirectory(ServerConfig.valueText(value)));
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

    private void set(String name, String value) {
        try {
            config.setByteString(name, value);
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            String valuePrefix = "=" + ServerConfig.valueText(value) + ": "; // omitted: the report shows the line
            int end = reason.indexOf(valuePrefix);
            String problem = end < 0 ? reason : reason.substring(end + valuePrefix.length());
            if (reason.startsWith("Unknown parameter ")) {
                String advice = existsInAnyVersion(name) ? versionAdvice(name) : reason;
                problem = (BAD_DIRECTIVE + ": " + advice + otherUnknownDirectives(name)).replace("?. Also", "? Also");
            }
            throw new IllegalArgumentException(problem, e);
        }
    }

    private static boolean existsInAnyVersion(String name) {
        return Stream.of(ServerProfile.values()).anyMatch(profile -> new ParameterSet(profile).find(name) != null);
    }

    private String versionAdvice(String name) {
        List<String> ids = VersionSearch.accepting(
                knownLines.stream().flatMap(RedisConfParser::setting).toList());
        return name + " is not a parameter of " + config.profile().id()
                + (ids.isEmpty()
                        ? ", and no version accepts all of the parameters"
                        : ". It exists in " + String.join(", ", ids) + "; select one with " + host.versionOption());
    }

    private static Stream<Map.Entry<String, String>> setting(Line line) {
        try {
            return Stream.of(Map.entry(line.name(), String.join(" ", line.arguments())));
        } catch (IllegalArgumentException unbalancedQuotes) {
            return Stream.empty(); // reported when the line is read
        }
    }

    /** Splits a line into arguments, with one char per byte. */
    private static List<String> split(String line) {
        try {
            return InlineArgs.of(Bytes.latin1(line));
        } catch (RespProtocolException _) {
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

    private void include(List<String> patterns) {
        if (patterns.size() != 1) {
            throw new IllegalArgumentException(BAD_DIRECTIVE);
        }
        host.include(ServerConfig.valueText(patterns.get(0)), this::read);
    }
}
