package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludePattern;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.Modules;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The directives of a user's configuration file, with every {@code include} expanded. Immutable. */
final class ConfigFile {
    private final UserFile root;
    private final FileLookup lookup;
    private final List<Directive> directives = new ArrayList<>();

    /** A line, and the file that contains it. */
    record Directive(Line line, UserFile file) {
        String name() {
            return line.name();
        }

        /**
         * Returns a decoded argument, or an empty string if there are too few. Sentinels are configured with this text,
         * so their lines must be UTF-8. Nodes get the bytes of a line, and the text only serves checks and messages.
         */
        String argument(int index) {
            return name().equals("sentinel") ? utf8Argument(index) : Bytes.fromByteString(rawArgument(index));
        }

        private String utf8Argument(int index) {
            return TextDecoder.utf8(line.source() + ":" + line.number() + ": " + name(), rawArgument(index));
        }

        private String rawArgument(int index) {
            List<String> arguments = line.arguments();
            return index < arguments.size() ? arguments.get(index) : "";
        }

        /** Describes why the directive was not applied. Credentials are masked. */
        String overridden(String reason) {
            return masked() + " (" + reason + ")";
        }

        /** Returns the location and the text, without credentials. */
        String masked() {
            String text = Bytes.fromByteString(line.text());
            if (name().equals("user") || name().equals("rename-command")) {
                text = name() + " " + argument(0) + " ***";
            } else if (name().equals("sentinel") && argument(0).matches("(?i).*-pass|rename-command")) {
                text = "sentinel " + argument(0) + " ***";
            } else if (ServerConfig.isSensitive(name())
                    || name().equals("loadmodule")
                    || Modules.hasParameter(name())) {
                text = name() + " ***";
            }
            return line.source() + ":" + line.number() + ": " + text;
        }
    }

    /**
     * Reads a file and those that it includes.
     *
     * @param production true if this machine is the one that the absolute paths refer to
     * @throws IllegalArgumentException if it cannot be read
     * @throws io.clusterjar.engine.config.FatalConfigException if a line is malformed or an include fails
     */
    ConfigFile(UserFile root, boolean production) {
        this.root = root;
        lookup = new FileLookup(root, !production);
        new RedisConfParser(new ServerConfig(), new Collector(), true).read(open(root));
    }

    /** Returns the location of the top-level file. */
    String name() {
        return root.toString();
    }

    List<Directive> directives() {
        return List.copyOf(directives);
    }

    /** Returns the first {@code sentinel} directive, or null if the file configures a Redis node. */
    @Nullable
    Directive firstSentinelDirective() {
        return directives.stream()
                .filter(directive -> directive.name().equals("sentinel"))
                .findFirst()
                .orElse(null);
    }

    /** Returns the existing file that a directive's argument names, or null. */
    @Nullable
    UserFile find(Directive directive) {
        List<UserFile> found = lookup.find(directive.file(), directive.utf8Argument(0));
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Reads a text file. Refuses a pipe or device, because reading it could block. */
    static ConfigSource text(UserFile file) {
        Path path = file.localPath();
        if (path != null && Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
            throw file.unreadable(new IOException("Not a regular file"));
        }
        return file.text();
    }

    private static IncludeStack.File open(UserFile file) {
        ConfigSource source = text(file);
        Path path = file.localPath();
        try {
            return new IncludeStack.File(source, (path == null ? file : path.toRealPath()).toString());
        } catch (IOException e) {
            throw file.unreadable(e);
        }
    }

    /** Lets the parser expand includes, and collects all other lines. */
    private final class Collector implements RedisConfParser.Host {
        private UserFile current = root;

        @Override
        public boolean intercept(Line line) {
            return !line.name().equals("include") && directives.add(new Directive(line, current));
        }

        @Override
        public void include(String pattern, Consumer<IncludeStack.File> reader) {
            UserFile including = current;
            List<UserFile> found = lookup.find(including, pattern);
            if (found.isEmpty() && !IncludePattern.isPattern(pattern)) {
                throw new IllegalArgumentException(
                        "include " + pattern + ": No such file. Correct the path, or put the file beside " + including);
            }
            for (UserFile file : found) {
                current = file;
                reader.accept(open(file));
            }
            current = including;
        }

        @Override
        public String changeDirectory(String path) {
            throw new AssertionError("dir is intercepted");
        }

        @Override
        public String versionOption() {
            throw new AssertionError("parameters are intercepted");
        }
    }
}
