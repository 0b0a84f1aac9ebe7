package io.clusterjar.simulation;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.Timeline;
import io.clusterjar.check.Invariant;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.engine.util.TextHash;
import io.clusterjar.runtime.ParallelRunner;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A deterministic simulation: runs a deployment in virtual time once per seed, injects faults and checks invariants.
 *
 * <pre>{@code
 * Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
 *         .faults(FaultMix.standard())
 *         .workload(run -> ...)
 *         .seeds("1..2000")
 *         .run()
 *         .assertPassed();
 * }</pre>
 *
 * <p>Each run starts a healthy deployment, then the invariants, faults and workload. After {@link #duration} all faults
 * are healed and stopped nodes restart. The deployment must then converge within {@link #convergence}, and the
 * invariants make their final checks. The same seed produces the same run on any machine and JVM.
 *
 * <p>If the workload runs application instances, a failing seed is run twice. {@link SeedResult#remark} reports the
 * first difference between the runs. The first 2,097,152 events are compared. Beyond 65,536, it shows only the event of
 * the second run.
 *
 * <p>Immutable and thread-safe. Each configuration method returns a new simulation.
 *
 * @since 0.1.0
 */
public final class Simulation {
    /** The default limit on the number of runs that {@link #shrink} makes. */
    public static final int MAX_SHRINKING_RUNS = 2_000;

    private final SimulationSettings settings;

    Simulation(SimulationSettings settings) {
        this.settings = settings;
    }

    /**
     * Creates a simulation of a cluster, with no faults, no workload, a duration of one minute and seed 1.
     *
     * @param cluster the cluster; later changes to the builder have no effect
     * @throws IllegalArgumentException if the builder has a data directory, which runs would share
     */
    public static Simulation of(EmbeddedClusterBuilder cluster) {
        Objects.requireNonNull(cluster, "cluster");
        return of(cluster.spec());
    }

    /**
     * Creates a simulation of a standalone deployment, available as {@link Run#redis}. A {@link FaultMix} omits
     * cluster-only faults. Of {@link io.clusterjar.check.Invariants#all}, only the replication invariants apply.
     *
     * @param redis the deployment; later changes to the builder have no effect
     * @throws IllegalArgumentException if the builder has a data directory
     */
    public static Simulation of(EmbeddedRedisBuilder redis) {
        Objects.requireNonNull(redis, "redis");
        return of(redis.spec());
    }

    /**
     * Creates a simulation of a Sentinel deployment, available as {@link Run#sentinel}. Faults also affect sentinels.
     * See {@link io.clusterjar.check.Invariants#ofSentinels} for its invariants.
     *
     * @param redis the deployment; later changes to the builder have no effect
     * @throws IllegalArgumentException if the builder has a data directory
     */
    public static Simulation of(EmbeddedSentinelBuilder redis) {
        Objects.requireNonNull(redis, "redis");
        return of(redis.spec());
    }

    /**
     * Creates a simulation of any kind of deployment.
     *
     * @throws IllegalArgumentException if the specification has a data directory
     */
    public static Simulation of(DeploymentSpec spec) {
        Objects.requireNonNull(spec, "spec");
        if (spec.directory().isPresent()) {
            throw new IllegalArgumentException(
                    "A simulation uses simulated disks; remove directory(..) from the builder");
        }
        return new Simulation(new SimulationSettings(spec));
    }

    private Simulation with(Consumer<SimulationSettings> change) {
        return new Simulation(settings.with(change));
    }

    /**
     * Sets the faults: a fixed {@link FaultPlan}, or a {@link FaultMix} that generates a plan for each seed.
     *
     * @throws IllegalArgumentException if a step cannot apply to this deployment, such as {@code node-9} of six nodes
     */
    public Simulation faults(FaultSource faults) {
        Objects.requireNonNull(faults, "faults");
        if (faults instanceof FaultPlan plan) {
            settings.checkSteps(plan);
        }
        return with(next -> {
            next.faults = faults;
            next.declaredFaults = faults;
        });
    }

    /** Sets the workload. With parallel runs, it is called concurrently, with a different {@link Run} each time. */
    public Simulation workload(Workload workload) {
        Objects.requireNonNull(workload, "workload");
        return with(next -> next.workload = workload);
    }

    /**
     * Sets the load that {@link Run#clients} and {@link Run#operations} report. {@link #shrink} reduces both.
     *
     * @param clients 1 or more; 1 by default
     * @param operations per client, 1 or more; 100 by default
     */
    public Simulation load(int clients, int operations) {
        if (clients < 1 || operations < 1) {
            throw new IllegalArgumentException(
                    "clients=" + clients + " and operations=" + operations + " must both be 1 or more");
        }
        return with(next -> {
            next.clients = clients;
            next.operations = operations;
        });
    }

    /** Sets the invariants to check, replacing any set earlier. There are none by default. */
    public Simulation invariants(Invariant... invariants) {
        Objects.requireNonNull(invariants, "invariants");
        return with(next -> next.invariants = List.of(invariants));
    }

    /** Sets the invariants to check, replacing any set earlier. There are none by default. */
    public Simulation invariants(List<Invariant> invariants) {
        Objects.requireNonNull(invariants, "invariants");
        return with(next -> next.invariants = List.copyOf(invariants));
    }

    /** Sets the probes that at least one run must reach, replacing any set earlier. */
    public Simulation probes(Probe... probes) {
        Objects.requireNonNull(probes, "probes");
        return with(next -> next.probes = new LinkedHashSet<>(Arrays.asList(probes)));
    }

    /** Turns off these checks that a passing simulation has tested something, in addition to earlier ones. */
    public Simulation waive(SanityCheck... checks) {
        Objects.requireNonNull(checks, "checks");
        Set<SanityCheck> all = EnumSet.noneOf(SanityCheck.class);
        all.addAll(settings.waived);
        all.addAll(List.of(checks));
        return with(next -> next.waived = all);
    }

    /**
     * Sets the length of the fault phase in virtual time. The default is one minute.
     *
     * @param duration 1 ms to 50 years
     */
    public Simulation duration(Duration duration) {
        return with(next -> next.duration = TimeLimits.wholeMillis("duration", duration));
    }

    /**
     * Ends the fault phase as soon as all workload threads have finished, if that is before {@link #duration}. Threads
     * that outlast the fault phase must finish within {@link #convergence}.
     */
    public Simulation endsWithThreads() {
        return with(next -> next.endsWithThreads = true);
    }

    /**
     * Sets how long the deployment may take to converge after all faults are healed. The default is 20 node timeouts
     * plus one minute; with sentinels, three failover timeouts are added. A shorter limit can fail a correct run: as in
     * Redis, sentinels wait one failover timeout before they reconfigure a replica that missed a failover.
     *
     * @param limit zero to 50 years
     */
    public Simulation convergence(Duration limit) {
        Objects.requireNonNull(limit, "limit");
        TimeLimits.check("limit", limit);
        return with(next -> next.convergence = limit);
    }

    /**
     * Selects the seeds from {@code first} to {@code last}, inclusive.
     *
     * @param last not less than {@code first}
     */
    public Simulation seedRange(long first, long last) {
        Seeds range = Seeds.range(first, last);
        return with(next -> next.seeds = range);
    }

    /**
     * Selects the seeds that {@link #run} runs.
     *
     * @param seeds numbers and ranges, such as {@code "7, 100..120"}; at most {@value Seeds#MAX_NAMED} seeds
     */
    public Simulation seeds(String seeds) {
        Objects.requireNonNull(seeds, "seeds");
        Seeds parsed = Seeds.parse("seeds", seeds);
        return with(next -> next.seeds = parsed);
    }

    /**
     * Sets how many seeds run in parallel. This does not affect their results.
     *
     * @param threads 1 to 256; 1 by default
     */
    public Simulation parallelism(int threads) {
        if (threads < 1 || threads > 256) {
            throw new IllegalArgumentException("threads=" + threads + " must be between 1 and 256");
        }
        return with(next -> next.parallelism = threads);
    }

    /**
     * Sets a listener that is called after each run, by one thread at a time. Without one, a long sweep prints its
     * progress to standard error every 30 seconds.
     */
    public Simulation onProgress(Consumer<Progress> listener) {
        Objects.requireNonNull(listener, "listener");
        return with(next -> next.onProgress = listener);
    }

    // ---- running

    /**
     * Runs all seeds. The system property {@value Seeds#PROPERTY}, as in {@code -Dclusterjar.seed=17}, overrides the
     * seeds of every simulation in the JVM and disables the probes and the {@link SanityCheck}s of a sweep.
     *
     * @throws IllegalArgumentException if a plan step would have no effect, such as one that starts after the run ends
     */
    public SimulationResult run() {
        settings.check();
        Set<Probe> required = Seeds.isOverridden() ? Set.of() : settings.probes;
        SeedSweep sweep = new SeedSweep(settings, settings.seeds.orOverride());
        ParallelRunner.run("clusterjar-seeds", settings.parallelism, sweep::next);
        return new SimulationResult(
                sweep.totals(), required, new TimelineFiles(settings, TimelineFiles.CallSite.ofCaller()));
    }

    /** Runs one seed with the same faults as in {@link #run}. */
    public SeedResult runSeed(long seed) {
        settings.check();
        return RecordedRun.execute(settings, seed).verifiedAlone();
    }

    /** Runs one seed with the given plan instead of the configured faults. */
    public SeedResult runSeed(long seed, FaultPlan plan) {
        Objects.requireNonNull(plan, "plan");
        return RecordedRun.execute(settings, seed, plan).verifiedAlone();
    }

    /**
     * Replays a run. If the replay differs from the original, for example because the code under test has changed,
     * {@link SeedResult#remark} reports it. If such a replay passes, the remark is also printed to standard error,
     * because the run may have missed a bug that still exists.
     *
     * @param line the replay line of a failure; text before its prefix is ignored
     * @throws IllegalArgumentException if the line is malformed or belongs to a different deployment or fault plan
     */
    public SeedResult replay(String line) {
        return RecordedRun.execute(start(line)).verified();
    }

    /**
     * Shrinks a failure by removing faults and reducing the duration, the deployment and the load. The result violates
     * the same invariant or, if the workload threw, throws the same exception type from the same place.
     *
     * @param failure a failed run or replay of this simulation
     * @throws IllegalArgumentException if the run passed, this simulation does not reproduce the failure, or two runs
     *     of an application differ
     */
    public Shrunk shrink(SeedResult failure) {
        return shrink(failure, MAX_SHRINKING_RUNS);
    }

    /**
     * Shrinks a failure like {@link #shrink(SeedResult)}, within a limit.
     *
     * @param maxRuns the maximum number of runs; 1 or more
     */
    public Shrunk shrink(SeedResult failure, int maxRuns) {
        Objects.requireNonNull(failure, "failure");
        if (maxRuns < 1) {
            throw new IllegalArgumentException("maxRuns=" + maxRuns + " must be 1 or more");
        }
        return new Shrinker(settingsOf(failure), failure, maxRuns).shrink();
    }

    /**
     * Repeats a run and returns its timeline, with any violation marked at the end. The repeated run records
     * requests, unless the builder or {@code clusterjar.record-requests} turns that off.
     * {@link SimulationResult#assertPassed} writes the timelines of the first failing seeds automatically.
     *
     * <pre>{@code
     * simulation.timelineOf(result).writeTo(Path.of("target/lost-order")); // lost-order.html and lost-order.jsonl
     * }</pre>
     *
     * @param result a run or replay of this simulation; for {@link Shrunk#after}, use {@link Shrunk#simulation}
     */
    public Timeline timelineOf(SeedResult result) {
        Objects.requireNonNull(result, "result");
        return TimelineFiles.timelineOf(settingsOf(result), result, new StringBuilder());
    }

    /** Returns the settings with the duration and size of the given run, which may have been shrunk. */
    private SimulationSettings settingsOf(SeedResult result) {
        return resizedFor(ReplayLine.parse(result.replayLine()));
    }

    private SimulationSettings resizedFor(ReplayLine line) {
        return duration(line.duration()).settings.with(next -> next.size(line.size()));
    }

    /** Starts the deployment for a seed. The caller plays the run with its own workload, then closes it. */
    public PreparedRun prepare(long seed) {
        settings.check();
        return new PreparedRun(SeedRun.start(settings, seed, settings.plan(seed), null));
    }

    /**
     * Starts the deployment for a replay line. The caller plays the run, then closes it.
     *
     * @throws IllegalArgumentException in the same cases as {@link #replay}
     */
    public PreparedRun prepare(String line) {
        return new PreparedRun(start(line));
    }

    private SeedRun start(String line) {
        ReplayLine parsed = ReplayLine.parse(Objects.requireNonNull(line, "line"));
        SimulationSettings resized = resizedFor(parsed);
        if (parsed.spec() != resized.specHash()) {
            throw new IllegalArgumentException(
                    "line=" + line + " belongs to a different deployment; this simulation has spec="
                            + TextHash.hex(resized.specHash()) + ReplayVersion.hint(parsed));
        }
        FaultPlan plan = parsed.steps().orElseGet(() -> resized.plan(parsed.seed()));
        if (plan.hash() != parsed.planHash() && parsed.steps().isPresent()) {
            throw new IllegalArgumentException("line=" + line + " was changed: its steps hash to plan="
                    + TextHash.hex(plan.hash()) + "; to run edited steps, use runSeed(seed, FaultPlan.parse(steps))");
        }
        if (plan.hash() != parsed.planHash() && parsed.version() == ReplayLine.VERSION) {
            throw new IllegalArgumentException(
                    "line=" + line + " belongs to a different fault plan; for this seed the simulation generates plan="
                            + TextHash.hex(plan.hash()) + ReplayVersion.hint(parsed) + "\n" + plan);
        }
        return SeedRun.start(resized, parsed.seed(), plan, parsed);
    }

    /** Returns the fault plan for a seed. */
    public FaultPlan planOf(long seed) {
        return settings.plan(seed);
    }
}
