package io.clusterjar.cli.up;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.api.ConnectionOptions;
import io.clusterjar.cli.api.StateFile;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** The {@code down} command: stops a deployment that {@code up} started on this machine. */
@Command(
        name = "down",
        description = {"Stop a deployment that 'up' started.", "Returns when its ports are free."},
        footer = {"", "Examples:", "  clusterjar down", "  clusterjar down --name ci"})
public final class DownCommand implements Callable<Integer> {
    private static final long POLL_MS = 20;
    private static final long MAX_WAIT_SECONDS = 60;

    private final Context context;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The deployment to stop (default: CLUSTERJAR_URL, CLUSTERJAR_NAME or the only one).")
    private @Nullable String name;

    /** Creates the command. */
    public DownCommand(Context context) {
        this.context = requireNonNull(context, "context");
    }

    @Override
    public Integer call() throws InterruptedException {
        StateFile state = ConnectionOptions.findStateFile(context, name);
        state.requestStop();
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
        while (state.exists()) {
            if (System.nanoTime() - deadlineNs > 0 || context.stop().await(POLL_MS, TimeUnit.MILLISECONDS)) {
                throw new CommandException(
                        "the deployment " + state + " did not stop within " + MAX_WAIT_SECONDS + "s; end its process");
            }
        }
        context.out().println(Text.line("Stopped " + state.name()));
        return ExitCode.OK;
    }
}
