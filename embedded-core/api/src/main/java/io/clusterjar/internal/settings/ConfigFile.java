package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludePattern;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.Modules;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The directives of a user's configuration file, with every {@code include} expanded. Immutable. */
final class ConfigFile {
    private static final IncludePattern.Tree<UserFile> TREE = new UserTree();

    private final UserFile root;
    private final List<Directive> directives = new ArrayList<>();

    /** A line, and the file that contains it. */
    record Directive(Line line, UserFile file) {
        String name() {
            return line.name();
        }

        /** Returns a decoded argument, or an empty string if there are too few. */
        String argument(int index) {
            List<String> arguments = line.arguments();
            return index < arguments.size() ? ConfigSource.readable(arguments.get(index)) : "";
        }

        /** Describes why the directive was not applied. Credentials are masked. */
        String overridden(String reason) {
            return masked() + " (" + reason + ")";
        }

        /** Returns the location and the text, without credentials. */
        String masked() {
            String text = ConfigSource.readable(line.text());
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
     * @throws IllegalArgumentException if it cannot be read
     * @throws io.clusterjar.engine.config.FatalConfigException if a line is malformed or an include fails
     */
    ConfigFile(UserFile root) {
        this.root = root;
        new RedisConfParser(new ServerConfig(), new Collector(), true).read(open(root));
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
        List<UserFile> found = find(directive.file(), directive.argument(0));
        return found.isEmpty() ? null : found.get(0);
    }

    /**
     * Finds the files for a name in a directive. A relative name starts at the file with the directive, or else at the
     * top-level file. A production path that does not exist on this machine is looked up there by its last elements.
     */
    private List<UserFile> find(UserFile from, String name) {
        String slashes = name.replace(File.separatorChar, '/');
        List<String> candidates = new ArrayList<>();
        if (!slashes.startsWith("//")) { // Windows would contact the host of a UNC path
            candidates.add(slashes);
        }
        if (slashes.matches("(/|[A-Za-z]:/).*")) {
            for (int at = slashes.indexOf('/'); at >= 0; at = slashes.indexOf('/', at + 1)) {
                String tail = slashes.substring(at + 1);
                // A tail such as *.conf would match unrelated files.
                if (!tail.isEmpty() && !tail.startsWith("/") && !IncludePattern.isPattern(tail.split("/", 2)[0])) {
                    candidates.add(tail);
                }
            }
        }
        for (String candidate : candidates) {
            for (UserFile beside : List.of(from, root)) {
                List<UserFile> found = IncludePattern.expand(TREE, beside.child(".."), candidate).stream()
                        .filter(file -> file.exists() && (candidate.equals(slashes) || !file.equals(from)))
                        .toList();
                if (!found.isEmpty()) {
                    return found;
                }
            }
        }
        return List.of();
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
            List<UserFile> found = find(including, pattern);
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

    private static final class UserTree implements IncludePattern.Tree<UserFile> {
        @Override
        public UserFile resolve(UserFile directory, String name) {
            return directory.child(name);
        }

        @Override
        public List<String> list(UserFile directory) {
            return directory.list();
        }

        @Override
        public boolean isFile(UserFile file) {
            return file.exists() && !file.isDirectory();
        }
    }
}
