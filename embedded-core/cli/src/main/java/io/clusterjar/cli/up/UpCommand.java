package io.clusterjar.cli.up;

import static java.util.Objects.requireNonNull;

import io.clusterjar.RedisDeployment;
import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.StateDirectory;
import io.clusterjar.cli.api.StateFile;
import io.clusterjar.cli.deployment.DeploymentLauncher;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.deployment.Supervisor;
import io.clusterjar.cli.support.Browser;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.PortProbe;
import io.clusterjar.cli.support.ShutdownGuard;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.control.ControlServer;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code up} command: runs a deployment and its control API until it is stopped. */
@Command(
        name = "up",
        description = {
            "Start a deployment and log its faults, elections and role changes.",
            "It runs until Ctrl-C or 'clusterjar down'. The other commands find it automatically.",
            "With '-- COMMAND', it runs until that command exits, and returns its exit code. The command gets"
                    + " REDIS_URL, REDIS_HOST, REDIS_PORT and REDIS_NODES, and where they apply REDIS_SENTINELS and"
                    + " REDIS_CA_FILE."
        },
        footer = {
            "",
            "Examples:",
            "  clusterjar up --console",
            "  clusterjar up --masters 5 --replicas 2 --server-version valkey-9.1",
            "  clusterjar up --sentinel orders --config-file redis.conf --initial-data dump.rdb",
            "  clusterjar up --standalone --port 6379 -- mvn verify",
            "  clusterjar up --port 0 --name ci --detach --json > deployment.json"
        })
// picocli assigns the annotated fields.
@SuppressWarnings("NullAway.Init")
public final class UpCommand implements Callable<Integer> {
    private final Context context;
    private final Consumer<ApiClient> onStart;

    @Option(names = "--console", order = 1, description = "Print the URL of the live console and open it in a browser.")
    private boolean console;

    @Option(names = "--no-open", order = 2, description = "Do not open a browser.")
    private boolean noOpen;

    @Option(
            names = "--json",
            order = 3,
            description = "When ready, print the addresses and the token as one line of JSON. The log goes to stderr.")
    private boolean json;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            order = 4,
            description = "The name by which other commands select this deployment (default: CLUSTERJAR_NAME).")
    private @Nullable String name;

    @Option(
            names = "--detach",
            order = 5,
            description = "Return when the deployment is ready, and leave it running until 'clusterjar down'.")
    private boolean detach;

    @Parameters(paramLabel = "COMMAND", description = "After --: a program to run, and its arguments.")
    private List<String> command = new ArrayList<>();

    private CommandSpec spec;

    @Mixin
    private DeploymentOptions shape = new DeploymentOptions();

    @Option(
            names = "--api-port",
            paramLabel = "N",
            order = 50,
            description = "Port of the control API and the console (default: a free port).")
    private int apiPort;

    @Option(
            names = "--api-host",
            paramLabel = "HOST",
            order = 51,
            description = "Address on which the control API listens (default: loopback). It does not use TLS.")
    private @Nullable String apiHost;

    @Option(
            names = "--allow-host",
            paramLabel = "HOST",
            order = 52,
            description = "Accept API requests that are addressed to this host name; repeatable.")
    private List<String> allowedHosts = new ArrayList<>();

    /** Creates the command. */
    public UpCommand(Context context) {
        this(context, _ -> {});
    }

    /** Creates the command with an action that runs once the API is up, before the addresses are printed. */
    public UpCommand(Context context, Consumer<ApiClient> onStart) {
        this.context = requireNonNull(context, "context");
        this.onStart = requireNonNull(onStart, "onStart");
    }

    /** Ends the options at the first other word, so that the error for {@code up mvn -v} names {@code mvn}. */
    @Spec
    void setSpec(CommandSpec spec) {
        this.spec = spec;
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() {
        List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
        checkCommand(arguments);
        shape.requireSentinelFor("--sentinels", "--sentinel-port");
        if (detach && !Detacher.isBackground(context)) {
            return Detacher.start(context, arguments);
        }
        ProcessBuilder child = command.isEmpty()
                ? null
                : Launch.of(context.environment()).builder(command).inheritIO();
        String chosenName =
                name != null ? name : context.variable("CLUSTERJAR_NAME").orElse(null);
        StateDirectory states = new StateDirectory(context);
        if (chosenName != null) {
            states.requireUnused(chosenName);
        }
        try (ShutdownGuard guard = ShutdownGuard.install(context.stop())) {
            StateFile state = null;
            try (RedisDeployment deployment = startDeployment(chosenName);
                    ControlServer server = startServer(deployment)) {
                state = states.register(chosenName, server.uri(), server.token());
                if (child != null) {
                    CommandEnvironment.addTo(child.environment(), deployment, server, chosenName);
                }
                return run(deployment, server, state, guard, child);
            } finally {
                // 'down' waits for this, so that the ports are free when it returns.
                if (state != null) {
                    state.delete();
                }
            }
        }
    }

    /** Accepts a command only after {@code --}, so that a misplaced word is never run. */
    private void checkCommand(List<String> arguments) {
        int delimiter = arguments.indexOf("--");
        if (command.size() > (delimiter < 0 ? 0 : arguments.size() - delimiter - 1)) {
            throw new UnmatchedArgumentException(spec.commandLine(), command);
        }
        if (delimiter >= 0 && command.isEmpty()) {
            throw new UsageException("a command must follow --, as in 'clusterjar up -- mvn verify'");
        }
        if (detach && !command.isEmpty()) {
            throw new UsageException("--detach cannot run a command; remove one of them");
        }
    }

    // The watchers and the browser's redirect page only have to be closed.
    @SuppressWarnings("try")
    private int run(
            RedisDeployment deployment,
            ControlServer server,
            StateFile state,
            ShutdownGuard guard,
            @Nullable ProcessBuilder child) {
        PrintStream log = json || child != null ? context.err() : context.out();
        ApiClient api = new ApiClient(server.uri(), server.token());
        onStart.accept(api);
        announce(new Announcement(deployment, server, state), log);
        try (Watchers watchers = new Watchers(context.stop(), server);
                Browser browser = console && !noOpen ? Browser.open(context, server.consoleUri()) : null) {
            if (detach) {
                Detacher.signalReady(context);
            } else {
                watchers.logEvents(api, log);
            }
            watchers.stopOnRequest(state);
            if (child == null) {
                serve(deployment, guard, log);
                return ExitCode.OK;
            }
            ChildProcess running = ChildProcess.start(child);
            try (running) {
                var _ = running.process().onExit().thenRun(context.stop()::countDown);
                serve(deployment, guard, log);
                if (guard.isSignalled()) {
                    running.endAfterSignal();
                }
            }
            return running.exitCode();
        }
    }

    private void announce(Announcement announcement, PrintStream log) {
        announcement.print(log, console);
        if (detach) {
            log.println("Run '" + announcement.commandLine("down") + "' to stop.");
        } else if (command.isEmpty()) {
            log.println("Press Ctrl-C to stop.");
        }
        log.flush();
        if (json) {
            context.out().println(announcement.json());
        }
        context.out().flush();
    }

    private void serve(RedisDeployment deployment, ShutdownGuard guard, PrintStream log) {
        try {
            Integer restartSeconds = shape.getRestartSeconds();
            if (restartSeconds != null) {
                new Supervisor(deployment, restartSeconds, log).watch(context.stop());
            }
            guard.awaitStop();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private RedisDeployment startDeployment(@Nullable String chosenName) {
        DeploymentLauncher launcher = new DeploymentLauncher(shape, builder -> {
            builder.recordRequests(true); // for lost-writes and the console's clients
            if (chosenName != null) {
                builder.name(chosenName);
            }
        });
        return launcher.startPreferring(
                DeploymentOptions.DEFAULT_PORT, DeploymentOptions.DEFAULT_SENTINEL_PORT, this::warn);
    }

    private void warn(String warning) {
        context.err().println("clusterjar: " + Text.line(warning));
    }

    private ControlServer startServer(RedisDeployment deployment) {
        try {
            ControlServer.Builder builder = ControlServer.builder(deployment).port(apiPort);
            if (apiHost != null) {
                builder.host(apiHost);
            }
            allowedHosts.forEach(builder::allowHost);
            List<PortProbe.Listener> others = PortProbe.findListeners(List.of(apiPort));
            ControlServer server = builder.start();
            others.forEach(other -> warn(other.warning()));
            return server;
        } catch (IllegalArgumentException e) {
            throw new UsageException("cannot start the control API: " + e.getMessage());
        } catch (UncheckedIOException e) {
            throw new CommandException(e.getMessage() + "; check --api-host and --api-port", e);
        }
    }
}
