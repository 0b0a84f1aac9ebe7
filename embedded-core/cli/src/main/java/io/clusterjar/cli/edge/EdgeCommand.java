package io.clusterjar.cli.edge;

import static java.util.Objects.requireNonNull;

import io.clusterjar.ClusterjarException;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.ShutdownGuard;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.internal.options.EdgeDescription;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.edge.internal.options.EdgeOptions;
import java.io.File;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/** The {@code edge} command. It runs a machine until SIGTERM or Ctrl-C, or until it is not live. */
@Command(
        name = "edge",
        description = {
            "Run one machine of an edge deployment, with production defaults.",
            "By default, a master replies once a majority of the copies has fsynced the data.",
            "It logs its events and runs until SIGTERM or Ctrl-C. It has no control API."
        },
        footer = {
            "",
            "Examples:",
            "  clusterjar edge --directory data --port 6379",
            "  clusterjar edge --directory data --replica-of central:6379 --replica-of-password-file secret",
            "  clusterjar edge certificates 10.0.0.1 10.0.0.2 10.0.0.3 --client admin",
            "  clusterjar edge --directory data --bind 10.0.0.1 --port 6379 \\",
            "      --tls-directory certificates/machines/10.0.0.1 \\",
            "      --peers 10.0.0.1:6379,10.0.0.2:6379,10.0.0.3:6379"
        })
public final class EdgeCommand implements Callable<Integer> {
    private static final Duration LIVENESS_INTERVAL = Duration.ofSeconds(2);

    private final Context context;
    private final CommandSpec spec;

    private EdgeCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.ALL);
        EdgeStatusCommand.addTo(spec, context);
        AddEventCommand.addTo(spec, context);
        MachineCommand.addTo(spec, context);
        CertificatesCommand.addTo(spec, context);
        WarmUpCommand.addTo(spec, context);
    }

    /** Returns the command with its options. */
    public static CommandSpec create(Context context) {
        return new EdgeCommand(requireNonNull(context, "context")).spec;
    }

    @Override
    public Integer call() {
        LineFormatter.install();
        // A filter prints the log, because java.util.logging removes all handlers when the JVM begins to exit.
        Logger logger = Logger.getLogger("io.clusterjar.edge");
        Filter filter = logger.getFilter();
        boolean usedParentHandlers = logger.getUseParentHandlers();
        logger.setFilter(this::log);
        logger.setUseParentHandlers(false); // otherwise the machine would repeat its last events on standard error
        try (ShutdownGuard guard = ShutdownGuard.install(context.stop());
                EdgeRedis edge = start()) {
            print("Local clients connect to "
                    + String.join(", ", EdgeHandles.deployment(edge).addresses()) + ". Press Ctrl-C to stop.");
            while (!guard.awaitStop(LIVENESS_INTERVAL)) {
                EdgeHealth health = edge.health();
                if (!health.isLive()) {
                    throw new CommandException(
                            "Exiting, because only a new process can recover: " + String.join("; ", health.reasons()));
                }
            }
        } catch (ClusterjarException | UncheckedIOException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        } finally {
            logger.setFilter(filter);
            logger.setUseParentHandlers(usedParentHandlers);
        }
        return ExitCode.OK;
    }

    private EdgeRedis start() {
        try {
            EdgeDescription description = EdgeFlags.read(spec, EdgeOptions.ALL, context);
            if (description.has("chronicle-entries")) {
                requireChronicle();
            }
            return description.start(description.builder());
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    private static void requireChronicle() {
        if (EdgeCommand.class.getResource("/net/openhft/chronicle/map/ChronicleMap.class") == null) {
            throw new CommandException("--chronicle-entries requires io.clusterjar:clusterjar-chronicle, which"
                    + " clusterjar.jar does not contain. Copy it and its dependencies to a directory lib, and run:\n"
                    + "  java -cp \"clusterjar.jar" + File.pathSeparator + "lib/*\" io.clusterjar.cli.Main edge ...");
        }
    }

    /** Prints a record as one line, and returns false so that no handler prints it again. */
    private boolean log(LogRecord entry) {
        context.out().print(new LineFormatter().format(entry));
        context.out().flush();
        return false;
    }

    private void print(String line) {
        context.out().println(Text.line(line));
        context.out().flush();
    }
}
