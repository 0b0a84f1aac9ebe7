package io.clusterjar.cli.demo;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.Context;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The {@code demo} command. */
@Command(name = "demo")
public final class DemoCommand implements Callable<Integer> {
    private final Context context;

    /** Creates the command. */
    public DemoCommand(Context context) {
        this.context = requireNonNull(context, "context");
    }

    @Override
    public Integer call() {
        context.err().println("clusterjar: demo is not implemented yet");
        return 1;
    }
}
