package io.clusterjar.simulation;

import io.clusterjar.Backstage;
import io.clusterjar.RedisDeployment;
import io.clusterjar.launch.Launcher;
import io.clusterjar.simulation.plan.FaultPlan;
import org.jspecify.annotations.Nullable;

/**
 * A run whose cluster stands, and of which nothing has happened yet: for those who build a test around a run. The
 * thread that prepared it owns it, plays it and closes it.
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
    private boolean played;

    private PreparedRun(SeedRun run) {
        this.run = run;
        this.deployment = run.deployment();
    }

    static PreparedRun of(SimulationSettings settings, long seed, FaultPlan plan) {
        return of(settings, seed, plan, null);
    }

    /** @param expected the line that the run is to do again, if there is one */
    static PreparedRun of(SimulationSettings settings, long seed, FaultPlan plan, @Nullable ReplayLine expected) {
        plan.check(settings.topology());
        RedisDeployment deployment = settings.spec.startStepped(seed);
        try {
            Backstage.of(deployment, Launcher.class).keepReplayable();
            return new PreparedRun(new SeedRun(settings, seed, plan, expected, deployment));
        } catch (RuntimeException | Error e) {
            deployment.close();
            throw e;
        }
    }

    /** The run. Its clients may be used before it is played; they let time pass then. */
    public Run run() {
        return run;
    }

    /**
     * Lets the faults come, with this workload in place of the simulation's own, to the end of the run. Once.
     *
     * @throws IllegalStateException when it has been played
     */
    public SeedResult play(Workload workload) {
        if (played) {
            throw new IllegalStateException("seed " + run.seed() + " has been played");
        }
        played = true;
        return run.play(workload);
    }

    /** Ends the cluster. Closing twice is fine. */
    @Override
    public void close() {
        deployment.close();
    }
}
