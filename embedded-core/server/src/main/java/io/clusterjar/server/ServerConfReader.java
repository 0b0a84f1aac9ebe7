package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.config.IncludePattern;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.LaterDirective;
import io.clusterjar.engine.config.ModuleRules;
import io.clusterjar.engine.config.Modules;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a server's configuration files and command line with {@link RedisConfParser}, from the host file system. */
final class ServerConfReader {
    private static final String LOAD_MODULE = "loadmodule";

    private final ServerConfig config;
    private final ServerDirectory directory;
    private final RedisConfParser parser;
    private final boolean forSentinel;
    private final List<String> notApplied = new ArrayList<>();
    /** Receives what is skipped. Null unless the modules of the files are skipped. */
    private @Nullable Consumer<String> onSkipped;

    /** Also accepts {@code sentinel} directives if {@code forSentinel} is true. */
    ServerConfReader(ServerConfig config, Path directory, boolean forSentinel) {
        this.config = config;
        this.forSentinel = forSentinel;
        this.directory = new ServerDirectory(directory);
        parser = new RedisConfParser(config, new FileSystem(), forSentinel);
    }

    /**
     * Applies {@code --loadmodule ""}, if the command line has it: the {@code loadmodule} directives of the files are
     * skipped, as are the parameters and ACL rules of modules that the command line does not name. Call it first.
     */
    void selectModules(ConfigSource commandLine, Consumer<String> skipped) {
        List<Line> loads = new ArrayList<>();
        int number = 0;
        for (String text : commandLine.lines()) {
            Line line = new Line(commandLine.name(), ++number, text);
            if (text.regionMatches(true, 0, LOAD_MODULE + " ", 0, LOAD_MODULE.length() + 1)) {
                loads.add(line);
            }
        }
        if (!forSentinel && loads.removeIf(line -> line.text().endsWith(" \"\""))) {
            loads.forEach(parser::read);
            onSkipped = skipped;
        }
    }

    /** Returns true if the line concerns modules and needs no further parsing. */
    private boolean interceptModules(Line line) {
        String name = line.name();
        Consumer<String> skipped = onSkipped;
        if (skipped == null) {
            if (name.equals(LOAD_MODULE) && !forSentinel && !line.arguments().isEmpty()) {
                checkLoadable(line.arguments());
            }
            return false;
        }
        String place = line.source() + ":" + line.number() + ": ";
        if (name.equals("user")) {
            Line kept = ModuleRules.removeAbsent(line, config, true, rule -> skipped.accept(place + rule));
            if (!kept.equals(line)) {
                parser.read(kept);
            }
            return !kept.equals(line);
        } else if (name.equals(LOAD_MODULE)) {
            String path = line.arguments().isEmpty() ? "" : line.arguments().get(0);
            if (!path.isEmpty() && !isRequested(KnownModule.ofFile(path))) {
                skipped.accept(place + Bytes.fromByteString(line.text()));
            }
            return true;
        } else if (Modules.hasParameter(name) && !isRequested(KnownModule.ofParameter(name))) {
            skipped.accept(place + name);
            return true;
        }
        return false;
    }

    /** Adds the remedy to the error for a module that cannot be loaded. */
    private static void checkLoadable(List<String> words) {
        try {
            new ServerConfig().modules().load(Bytes.fromByteString(words.get(0)), words.subList(1, words.size()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage()
                            + ". To skip the file's modules, pass --loadmodule \"\" and name those that you need with --modules",
                    e);
        }
    }

    private boolean isRequested(@Nullable KnownModule module) {
        return module != null && config.modules().isRequested(module.id());
    }

    /** Returns the working directory after applying {@code dir}. */
    Path directory() {
        return directory.path();
    }

    /** Describes the directives of later releases that were skipped. */
    List<String> notApplied() {
        return List.copyOf(notApplied);
    }

    List<RedisConfParser.Line> renameLines() {
        return parser.renameLines();
    }

    List<RedisConfParser.Line> sentinelLines() {
        return parser.sentinelLines();
    }

    /**
     * Applies a file and the files that it includes.
     *
     * @throws IllegalArgumentException if the file cannot be read
     * @throws FatalConfigException if a line is invalid
     */
    void read(Path file) {
        parser.read(open(file));
    }

    /**
     * Applies directives, such as those of the command line.
     *
     * @throws FatalConfigException if a line is invalid
     */
    void read(ConfigSource source) {
        parser.read(source);
    }

    /**
     * Validates the complete configuration.
     *
     * @throws FatalConfigException if directives conflict or the log file cannot be opened
     */
    void validate() {
        parser.applyLaterDirectives();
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

    private static IncludeStack.File open(Path file) {
        try {
            return ConfigFiles.read(file);
        } catch (UncheckedIOException e) {
            throw new IllegalArgumentException("Can't open config file '" + file + "': " + Disk.reason(e), e);
        }
    }

    private final class FileSystem implements RedisConfParser.Host, IncludePattern.Tree<Path> {
        @Override
        public void include(String pattern, Consumer<IncludeStack.File> reader) {
            for (Path file : IncludePattern.expand(this, directory(), pattern.replace(File.separatorChar, '/'))) {
                reader.accept(open(IncludePattern.isPattern(pattern) ? file : file.normalize()));
            }
        }

        @Override
        public String changeDirectory(String path) {
            try {
                directory.changeTo(Path.of(directory.checkDirectory(path)));
            } catch (InvalidConfigException e) {
                throw new IllegalArgumentException("Can't chdir to '" + path + "': " + e.reason(), e);
            }
            return directory().toString();
        }

        @Override
        public boolean intercept(Line line) {
            return interceptModules(line);
        }

        @Override
        public void onLaterDirective(Line line, LaterDirective directive) {
            notApplied.add(line.source() + ":" + line.number() + ": " + directive.name() + " ("
                    + directive.reasonToSkip() + ")");
        }

        @Override
        public String versionOption() {
            return "--server-version";
        }

        @Override
        public Path resolve(Path folder, String name) {
            return folder.resolve(name);
        }

        @Override
        public List<String> list(Path folder) {
            String[] names = folder.toFile().list();
            return names == null ? List.of() : List.of(names);
        }

        @Override
        public boolean isFile(Path file) {
            return Files.exists(file) && !Files.isDirectory(file);
        }
    }
}
