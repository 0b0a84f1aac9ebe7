package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.InvalidRenameException;
import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Command-line entry point of the standalone server. It accepts the arguments of {@code redis-server}.
 *
 * <pre>{@code
 * java -jar clusterjar-server.jar redis.conf --port 7000
 * java -jar clusterjar-server.jar sentinel.conf --sentinel
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Main {
    private static final String HELP = """
            Usage: java -jar clusterjar-server.jar [/path/to/redis.conf ...] [options] [-]
                   java -jar clusterjar-server.jar - (read config from stdin)
                   java -jar clusterjar-server.jar -v or --version
                   java -jar clusterjar-server.jar -h or --help

            Examples:
                   java -jar clusterjar-server.jar (run the server with default conf)
                   java -jar clusterjar-server.jar /etc/redis/6379.conf
                   java -jar clusterjar-server.jar --port 7777
                   java -jar clusterjar-server.jar --port 7777 --replicaof 127.0.0.1 8888
                   java -jar clusterjar-server.jar /etc/myredis.conf --loglevel verbose -
                   java -jar clusterjar-server.jar 7000/redis.conf 7001/redis.conf 7002/redis.conf (one node per file)

            Sentinel mode:
                   java -jar clusterjar-server.jar /etc/sentinel.conf --sentinel

            Server version (redis-7.2 by default, redis-7.4, redis-8.8, valkey-8.1 or valkey-9.1):
                   java -jar clusterjar-server.jar /etc/valkey.conf --server-version valkey-9.1

            Modules (json, search, bloom, timeseries, vectorset or all; loadmodule also selects them):
                   java -jar clusterjar-server.jar --modules json,search
                   java -jar clusterjar-server.jar redis.conf --loadmodule "" --modules json (skip the file's modules)

            Every redis.conf directive can be passed as an option: --name value.
            """;

    private final ServerProfile profile;
    private final List<String> modules;
    private final PrintStream out;
    private final PrintStream err;
    private final List<ServerRunner> servers = new ArrayList<>();
    private final List<PidFile> pidFiles = new ArrayList<>();
    /** The content of standard input, which can be read only once. */
    private byte[] stdin = {};

    private Main(ServerProfile profile, List<String> modules, PrintStream out, PrintStream err) {
        this.profile = profile;
        this.modules = modules;
        this.out = out;
        this.err = err;
    }

    /**
     * Starts one node per configuration file, waits until all have stopped, and halts the JVM. Do not call this
     * method from an application. The exit status is 0 after a clean shutdown and 1 after a failed start.
     *
     * @param args configuration files, followed by {@code redis.conf} directives as {@code --name value}
     * @throws IOException if an I/O error occurs while reading the configuration or starting a daemon
     * @throws InterruptedException if the thread is interrupted while it waits for a daemon to start
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        int status = run(List.of(args), System.out, System.err);
        // Skip shutdown hooks and remaining threads: a crashed server must not clean up.
        Runtime.getRuntime().halt(status);
    }

    private static int run(List<String> args, PrintStream out, PrintStream err)
            throws IOException, InterruptedException {
        VersionOption version;
        ModulesOption modules;
        try {
            version = VersionOption.parse(args);
            modules = ModulesOption.parse(version.otherArgs());
        } catch (IllegalArgumentException e) {
            err.println("Fatal error, " + e.getMessage());
            return 1;
        }
        return new Main(version.profile(), modules.ids(), out, err).run(modules.otherArgs());
    }

    private String product() {
        return profile.isValkey() ? "Valkey" : "Redis";
    }

    private int run(List<String> args) throws IOException, InterruptedException {
        if (!args.isEmpty()) {
            switch (args.get(0)) {
                case "-v", "--version" -> {
                    out.println(product() + " server v=" + profile.version()
                            + " sha=00000000:0 malloc=jvm bits=64 build=0");
                    return 0;
                }
                case "-h", "--help" -> {
                    out.print(HELP);
                    return 0;
                }
                case "--test-memory", "--check-system" -> {
                    err.println(args.get(0) + " is not supported");
                    return 1;
                }
                default -> {}
            }
        }
        List<NodeOptions> all = new ArrayList<>();
        try {
            all.addAll(read(ServerCommandLine.parse(args), args.contains(ServerCommandLine.SENTINEL)));
        } catch (FatalConfigException e) {
            err.print(e.report(profile.version()));
            return 1;
        } catch (IllegalArgumentException e) {
            err.println("Fatal error, " + e.getMessage());
            return 1;
        }
        if (!Daemon.isCurrentProcess() && all.size() > 1) {
            warnOfSharedSettings(all);
        }
        if (!Daemon.isCurrentProcess() && all.stream().anyMatch(NodeOptions::shouldDaemonize)) {
            Optional<Integer> status = Daemon.start(stdin, err);
            if (status.isPresent()) {
                return status.get();
            }
            err.println("daemonize is ignored: the operating system does not report the command line of this process");
        }
        return serve(all);
    }

    private void warnOfSharedSettings(List<NodeOptions> all) throws IOException {
        SharedSettings shared = new SharedSettings(err);
        for (NodeOptions options : all) {
            if (options.sentinel()) {
                shared.addSentinel(options.config(), options.directory(), options.sentinelLines());
            } else {
                shared.addNode(options.config(), options.directory());
            }
        }
    }

    /** The parsed configuration of one node. */
    private record NodeOptions(
            ServerConfig config,
            Path directory,
            List<RedisConfParser.Line> renameLines,
            boolean sentinel,
            List<RedisConfParser.Line> sentinelLines) {
        boolean shouldDaemonize() {
            return config.flag(ConfigKey.DAEMONIZE)
                    && config.text(ConfigKey.SUPERVISED).equals("no");
        }
    }

    private List<NodeOptions> read(ServerCommandLine arguments, boolean sentinel) throws IOException {
        Path workingDirectory = Path.of("").toAbsolutePath();
        if (arguments.readsStdin()) {
            stdin = ConfigFiles.readBytes(System.in);
        }
        List<ConfigSource> overrides = List.of( // later lines override earlier ones
                ConfigSource.decode("standard input", stdin), ConfigSource.of("the command line", arguments.options()));
        List<NodeOptions> all = new ArrayList<>();
        if (arguments.files().isEmpty()) {
            all.add(parseOptions(workingDirectory, null, overrides, sentinel));
        }
        for (String file : arguments.files()) {
            all.add(parseOptions(
                    workingDirectory, workingDirectory.resolve(file).normalize(), overrides, sentinel));
        }
        return all;
    }

    private NodeOptions parseOptions(
            Path workingDirectory, @Nullable Path file, List<ConfigSource> overrides, boolean sentinel) {
        ServerConfig config = ServerConfig.redisDefaults(profile);
        config.setLenient(true);
        if (sentinel) {
            if (!modules.isEmpty()) {
                throw new IllegalArgumentException("--modules cannot be combined with --sentinel");
            }
            SentinelRunner.applyDefaults(config);
        }
        for (String module : modules) {
            config.modules().request(module);
        }
        ServerConfReader directives = new ServerConfReader(config, workingDirectory, sentinel);
        directives.selectModules(
                overrides.get(overrides.size() - 1),
                skipped -> err.println("Skipped for lack of its module: " + skipped));
        if (file != null) {
            directives.read(file);
        }
        overrides.forEach(directives::read);
        directives.validate();
        directives.notApplied().forEach(directive -> err.println("Not applied: " + directive));
        if (config.hasModules()) {
            ModuleSet.of(config); // checks the class path and the parameters
        }
        if (file != null) {
            config.filePath(file.toString());
        }
        config.set(ConfigKey.DIR, directives.directory().toString());
        return new NodeOptions(
                config, directives.directory(), directives.renameLines(), sentinel, directives.sentinelLines());
    }

    private int serve(List<NodeOptions> all) throws IOException {
        NodeLogs.install();
        try {
            for (NodeOptions options : all) {
                start(options);
            }
            installSignalHandlers(); // install first, so that a signal can interrupt a long load
            servers.forEach(ServerRunner::load);
        } catch (RuntimeException _) {
            cleanUp();
            return ServerRunner.FAILED; // the cause is in the node's log
        }
        if (Daemon.isCurrentProcess()) {
            Daemon.signalReady();
        }
        int status = 0;
        for (ServerRunner server : servers) {
            status = Math.max(status, server.await());
        }
        if (status != ServerRunner.CRASHED) {
            cleanUp();
        }
        return status;
    }

    private void start(NodeOptions options) {
        ServerConfig config = options.config();
        ServerLog log = new ServerLog(ProcessHandle.current().pid(), out);
        String file = config.text(ConfigKey.LOGFILE);
        if (!file.isEmpty()) {
            log.writeTo(options.directory().resolve(file));
        }
        if (options.sentinel()) {
            log.setRole('X');
        }
        log.setMinLevel(config.integer(ConfigKey.LOGLEVEL));
        log.notice("oO0OoO0OoO0Oo " + product() + " is starting oO0OoO0OoO0Oo");
        log.notice(product() + " version=" + profile.version() + ", bits=64, commit=00000000, modified=0, pid="
                + ProcessHandle.current().pid() + ", just started");
        String path = config.filePath();
        if (path == null && options.sentinel()) {
            log.warning("Sentinel needs config file on disk to save state. Exiting...");
            throw new IllegalArgumentException("no configuration file");
        }
        if (path == null) {
            log.warning("Warning: no config file specified, using the default config. In order to specify a config "
                    + "file use java -jar clusterjar-server.jar /path/to/redis.conf");
        } else {
            log.notice("Configuration loaded");
        }
        PidFile.write(config, options.directory(), log).ifPresent(pidFiles::add);
        try {
            servers.add(
                    path != null && options.sentinel()
                            ? SentinelRunner.start(
                                    config, options.directory(), Path.of(path), options.sentinelLines(), log)
                            : RedisRunner.start(config, options.directory(), log));
        } catch (InvalidRenameException e) {
            int index = config.commandRenames().indexOf(e.renaming());
            err.print(options.renameLines().get(index).error(e.reason()).report(profile.version()));
            throw e;
        } catch (FatalConfigException e) {
            err.print(e.report(profile.version()));
            throw e;
        }
    }

    private void cleanUp() {
        servers.forEach(ServerRunner::close);
        pidFiles.forEach(PidFile::remove);
    }

    private void installSignalHandlers() {
        boolean installed = Signals.handle("TERM", () -> servers.forEach(server -> server.signal(false)));
        Signals.handle("INT", () -> {
            if (servers.stream().anyMatch(ServerRunner::isShuttingDown)) {
                err.println("You insist... exiting now.");
                pidFiles.forEach(PidFile::remove);
                Runtime.getRuntime().halt(1);
            }
            servers.forEach(server -> server.signal(true));
        });
        Signals.handle("HUP", () -> {}); // survive the terminal closing
        if (!installed) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                servers.forEach(server -> server.signal(false));
                servers.forEach(ServerRunner::await);
                cleanUp();
            }));
        }
    }
}
