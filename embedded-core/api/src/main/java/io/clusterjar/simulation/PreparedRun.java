package io.clusterjar.simulation;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.internal.ConsoleWarning;
import java.util.Set;

/**
 * A run whose deployment has started, but whose faults and workload have not. Intended for test framework integrations.
 * Prepare, play and close it on the same thread.
 *
 * <pre>{@code
 * try (PreparedRun prepared = simulation.prepare(17)) {
 *     prepare(prepared.run().cluster());
 *     SeedResult result = prepared.play(run -> run.thread("test", () -> test(run)));
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
public final class PreparedRun implements AutoCloseable {
    private final SeedRun run;
    private final RedisDeployment deployment;
    private final Workload ownWorkload;

    @SuppressWarnings("unused") // TestVerdict reads it, because a method would be API
    private final Set<Probe> probes;

    private boolean played;

    PreparedRun(SeedRun run) {
        this.run = run;
        this.probes = run.settings().probes;
        this.deployment = run.deployment();
        this.ownWorkload = run.settings().workload;
    }

    /** Executes the run with the simulation's own workload. */
    SeedResult play() {
        return play(ownWorkload);
    }

    /** Returns the run. Its clients may be used before {@link #play}; their calls advance virtual time. */
    public Run run() {
        return run;
    }

    /**
     * Executes the run to its end, with this workload instead of the simulation's own. A replay that
     * differs is reported as by {@link Simulation#replay}.
     *
     * @throws IllegalStateException if called more than once
     */
    public SeedResult play(Workload workload) {
        if (played) {
            throw new IllegalStateException("seed " + run.seed() + " has already been played; prepare a new run");
        }
        played = true;
        SeedResult result = run.play(workload);
        // A failure has the remark in its report, and so has the failure that a second run checks.
        if (result.passed() && result.remark().isPresent() && !Reruns.needsNewClassLoader(run)) {
            ConsoleWarning.print(result.remark().get());
        }
        return result;
    }

    /** Shuts down the deployment. Further calls have no effect. */
    @Override
    public void close() {
        deployment.close();
    }
}
