package io.clusterjar.cli.simulate;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.Context;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The {@code simulate} command. */
@Command(name = "simulate")
public final class SimulateCommand implements Callable<Integer> {
    private final Context context;

    /** Creates the command. */
    public SimulateCommand(Context context) {
        this.context = requireNonNull(context, "context");
    }

    @Override
    public Integer call() {
        context.err().println("clusterjar: simulate is not implemented yet");
        return 1;
    }
}
