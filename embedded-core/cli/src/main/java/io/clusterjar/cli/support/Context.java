package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * The surroundings of one invocation. Commands use it instead of {@link System}, so that tests can run them in process.
 *
 * @param out standard output
 * @param err standard error
 * @param environment the environment variables
 * @param terminal whether a person watches the output, so that a progress bar may redraw its line
 * @param stop counted down to end a command that runs until it is interrupted
 */
public record Context(
        PrintStream out, PrintStream err, Map<String, String> environment, boolean terminal, CountDownLatch stop) {
    /** Checks the components and copies the environment. */
    public Context {
        requireNonNull(out, "out");
        requireNonNull(err, "err");
        environment = Map.copyOf(requireNonNull(environment, "environment"));
        requireNonNull(stop, "stop");
    }

    /** Creates a context whose output is not a terminal. */
    public Context(PrintStream out, PrintStream err, Map<String, String> environment) {
        this(out, err, environment, false, new CountDownLatch(1));
    }

    /** Returns an environment variable. An empty value counts as unset. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(requireNonNull(name, "name")))
                .filter(value -> !value.isEmpty());
    }
}
