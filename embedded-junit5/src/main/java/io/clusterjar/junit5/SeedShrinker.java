package io.clusterjar.junit5;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import io.clusterjar.simulation.Simulation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Shrinks a failure: reruns the method with fewer faults, and keeps plans that fail with the same exception type at the
 * same line.
 */
final class SeedShrinker {
    /** The setting that enables shrinking. It is opt-in because it can take hundreds of runs per failure. */
    static final String PARAMETER = "clusterjar.shrink";

    private final ExtensionContext context;
    private final Method method;
    private final Runnable invocation;
    /** The resources of the current run only. */
    private final List<AutoCloseable> closeables = new ArrayList<>();

    private @Nullable Run current;

    /** @param invocation calls the method with parameters of the {@linkplain #current() current run} */
    SeedShrinker(ExtensionContext context, Method method, Runnable invocation) {
        this.context = context;
        this.method = method;
        this.invocation = invocation;
    }

    static boolean isEnabled(ExtensionContext context) {
        return SimulatedSeeds.setting(context, PARAMETER)
                .map(Boolean::parseBoolean)
                .orElse(false);
    }

    /** Returns the current shrinking run, or null during the original run. */
    @Nullable
    Run current() {
        return current;
    }

    List<AutoCloseable> closeables() {
        return closeables;
    }

    /** Shrinks the failure, writes its timeline and returns the report. */
    String shrink(Simulation simulation, SeedResult result, Throwable failure) {
        try {
            Shrunk shrunk = simulation
                    .workload(run -> {
                        SimulatedParameters.close(closeables); // Resources of the previous run.
                        run.thread(method.getName(), () -> rerun(run, failure));
                    })
                    .shrink(result);
            String description = describe(shrunk);
            List<String> page = FailedTests.ofShrunk(result.seed(), context)
                    .writePage(
                            shrunk.simulation().timelineOf(shrunk.after()),
                            SeedRunner.cause(shrunk.after().violation().orElseThrow()),
                            description);
            return page.isEmpty() ? description : description + page.get(0) + "\n";
        } catch (IllegalArgumentException e) {
            return "cannot shrink, because the failure does not recur when only the test method is rerun: "
                    + e.getMessage() + "\n";
        } finally {
            SimulatedParameters.close(closeables);
            current = null;
        }
    }

    private static String describe(Shrunk shrunk) {
        SeedResult minimal = shrunk.after();
        StringBuilder out = new StringBuilder();
        out.append("shrunk in ").append(shrunk.runs()).append(" runs from ");
        out.append(shrunk.before().plan().steps().size()).append(" faults to those below; fails after ");
        out.append(Durations.format(minimal.violatedAt())).append("; reproduce with -D");
        out.append(SimulatedSeeds.REPLAY_PARAMETER)
                .append(" set to\n")
                .append(minimal.replayLine())
                .append('\n');
        minimal.plan()
                .steps()
                .forEach(step -> out.append("  fault ").append(step).append('\n'));
        shrunk.deploymentChange().ifPresent(change -> out.append(change).append('\n'));
        return out.toString();
    }

    private void rerun(Run run, Throwable original) {
        current = run;
        try {
            invocation.run();
        } catch (Exception | AssertionError e) {
            if (e.getClass() == original.getClass() && location(e).equals(location(original))) {
                throw e;
            } // A different failure does not count.
        }
    }

    /** Returns the topmost stack frame in the test class. */
    private Optional<StackTraceElement> location(Throwable failure) {
        String test = method.getDeclaringClass().getName();
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().equals(test))
                .findFirst();
    }
}
