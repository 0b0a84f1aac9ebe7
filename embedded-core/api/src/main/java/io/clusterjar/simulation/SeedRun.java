package io.clusterjar.simulation;

import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.RunEvidence;
import io.clusterjar.check.ClusterListener;
import io.clusterjar.check.History;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.chaos.PlanExecutor;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.simulation.app.AppInstance;
import io.clusterjar.internal.simulation.app.AppInstances;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.virtualnet.VirtualAddresses;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Executes one run: injects the plan, drives the workload and checks the invariants. */
final class SeedRun implements Run, DeploymentListener {
    /** The invariant name reported when the workload throws. */
    static final String WORKLOAD = "workload";

    private static final String PLAN = "plan";

    /** Sampling period of the watches. It divides no node timer period, so samples fall on different timer phases. */
    private static final long SAMPLE_PERIOD_NS = 97_000_000;

    private final SimulationSettings settings;
    private final long seed;
    private final FaultPlan plan;
    private final @Nullable ReplayLine expected;
    private final RedisDeployment deployment;
    private final VirtualTimeRuntime runtime;
    private final SeededRandom random;
    private final long startNs;
    private final Watches watches = new Watches(this::handleFailure);
    private final List<ClusterListener> listeners = new ArrayList<>();
    private final SharedObjects shared;
    private final Set<String> probes = new LinkedHashSet<>();
    private final Set<String> planClients = new LinkedHashSet<>();
    private final Map<String, SimulatedClient> clients = new LinkedHashMap<>();
    private final PlanExecutor executor;
    private final History history = new History(this::sinceStartNs);
    private final WorkloadThreads threads;
    private final AppInstances instances;
    private final EvidenceCollector collector;
    private boolean changed;
    private long nextSampleNs;
    private @Nullable InvariantViolation violation;
    private long violatedNs;

    private SeedRun(
            SimulationSettings settings,
            long seed,
            FaultPlan plan,
            @Nullable ReplayLine expected,
            RedisDeployment deployment) {
        this.settings = settings;
        this.seed = seed;
        this.plan = plan;
        this.expected = expected;
        this.deployment = deployment;
        Launcher launcher = Handles.deployment(deployment).launcher();
        this.runtime = VirtualTimeRuntime.of(launcher.runtime());
        this.random = new SeededRandom(seed).fork("run");
        this.startNs = runtime.time().nowNs();
        this.instances = Handles.deployment(deployment).instances();
        this.threads = new WorkloadThreads(runtime.threads());
        this.executor = new PlanExecutor(
                Handles.deployment(deployment), (_, delay, task) -> runLater(delay, task), this::onInjected);
        this.shared = new SharedObjects(runtime.threads());
        shared.get(History.class, () -> history);
        RunEvidence evidence = shared.get(RunEvidence.class, () -> new RunEvidence(settings.waived));
        this.collector = new EvidenceCollector(settings, Handles.deployment(deployment), evidence, history);
        runtime.threads().onFailure(this::handleFailure);
        launcher.lifecycle().addListener(this);
        runtime.afterIteration(this::afterIteration);
    }

    /**
     * Starts the deployment of a run. The caller must close it.
     *
     * @param expected the line being replayed, if any
     */
    static SeedRun start(SimulationSettings settings, long seed, FaultPlan plan, @Nullable ReplayLine expected) {
        settings.checkSteps(plan);
        settings.checkInstances(plan);
        // The agent refuses real sockets, and an application's own configuration may name the usual addresses.
        VirtualAddresses addresses =
                settings.workload instanceof AppWorkload ? VirtualAddresses.TUTORIAL : VirtualAddresses.UNREACHABLE;
        RedisDeployment deployment = Handles.startSimulated(settings.spec, seed, addresses);
        try {
            Launcher launcher = Handles.deployment(deployment).launcher();
            launcher.keepReplayable();
            launcher.runtime().time().skipIdleTime(false); // traces include every heartbeat
            return new SeedRun(settings, seed, plan, expected, deployment);
        } catch (RuntimeException | Error e) {
            deployment.close();
            throw e;
        }
    }

    SimulationSettings settings() {
        return settings;
    }

    SeedResult play(Workload workload) {
        if (!(workload instanceof AppWorkload application)) {
            return playPhases(workload);
        }
        SeedResult result;
        try {
            result = playPhases(workload);
        } finally {
            end(application);
        }
        return result.passed() && violation != null ? result() : result;
    }

    private void end(AppWorkload application) {
        Handles.deployment(deployment).allInstances().forEach(AppInstance::detach);
        try {
            application.end(this);
        } catch (RuntimeException | Error e) {
            Optional.ofNullable(violation).filter(first -> first != e).ifPresent(first -> first.addSuppressed(e));
            handleFailure(e);
        }
    }

    private SeedResult playPhases(Workload workload) {
        runGuarded(() -> {
            settings.invariants.forEach(invariant -> watches.begin(invariant, this));
            executor.start(plan, settings.duration);
            workload.start(this);
        });
        advanceUntil(() -> settings.endsWithThreads && threads.haveEnded(), settings.duration);
        if (violation == null) {
            runGuarded(this::heal);
            awaitThreads();
        }
        if (violation == null && workload instanceof AppWorkload application) {
            Handles.deployment(deployment).allInstances().forEach(AppInstance::stopped);
            runGuarded(() -> application.stop(this));
        }
        if (violation == null) {
            new ConvergenceCheck(this, settings.convergence).await();
        }
        if (violation == null) {
            watches.invoke(Invariant.Watch::atEnd);
        }
        if (violation == null) {
            checkPlanClients();
        }
        if (violation == null) {
            collector.onPassed(runtime.clientNames());
        }
        return result();
    }

    private SeedResult result() {
        InvariantViolation failure = violation;
        List<String> events = failure == null
                ? deployment.recentEvents()
                : deployment.describe().lines().toList(); // includes the recent events
        Duration length = Duration.ofNanos((failure == null ? runtime.time().nowNs() : violatedNs) - startNs);
        long trace = runtime.traceHash();
        probes.addAll(instances.coverage().probes());
        return new SeedResult(
                seed,
                plan,
                Optional.ofNullable(failure),
                length,
                settings.replayLine(seed, plan, trace).toString(),
                trace,
                probes,
                expected == null
                        ? Optional.empty()
                        : ReplayVersion.describeDivergence(expected, trace, failure == null),
                events);
    }

    // ---- faults

    private void onInjected(FaultValue value, Fault fault) {
        if (fault.isActive()) { // inactive if the selector matched nothing
            reached("fault-" + value.type().name());
        }
        planClients.addAll(value.clientNames());
        collector.onInjected(value, fault, !threads.areDone());
        instances.calls().onInjected(value, fault);
    }

    /** Fails the run if the plan names a client that the workload never created. */
    private void checkPlanClients() {
        instances.database().unusedProblem().ifPresent(problem -> fail(PLAN, problem));
        Set<String> existing = runtime.clientNames();
        for (String name : planClients) {
            if (!existing.contains(name)) {
                fail(
                        PLAN,
                        "client(" + name + ") is in the fault plan but was never created; the clients of this run are "
                                + existing);
            }
        }
    }

    /** Heals all faults. Repairs that take several operator steps continue in the background. */
    private void heal() {
        executor.stop();
        deployment.healAll();
    }

    /** Returns the faults of the plan that are still active. */
    List<String> unhealedFaults() {
        return executor.unhealedFaults();
    }

    // ---- virtual time

    /** Advances virtual time unless the run has already failed. */
    void advance(Duration duration) {
        advanceUntil(() -> false, duration);
    }

    private void advanceUntil(BooleanSupplier condition, Duration limit) {
        if (violation == null) {
            deployment.clock().advanceUntil(() -> violation != null || condition.getAsBoolean(), limit);
        }
    }

    private void awaitThreads() {
        advanceUntil(threads::areDone, settings.convergence);
        if (violation == null && !threads.areDone()) {
            fail(
                    WORKLOAD,
                    "threads did not finish within " + Durations.format(settings.convergence) + " of healing: "
                            + threads.describeBlocked() + "\nIf they need more virtual time, raise duration (now "
                            + Durations.format(settings.duration) + ") or Simulation.convergence(..)");
        }
    }

    boolean hasFailed() {
        return violation != null;
    }

    private void afterIteration() {
        if (changed && violation == null) {
            changed = false;
            watches.invoke(Invariant.Watch::onChange);
        }
        long nowNs = runtime.time().nowNs();
        if (nowNs >= nextSampleNs && violation == null) {
            nextSampleNs = nowNs + SAMPLE_PERIOD_NS;
            watches.invoke(Invariant.Watch::onSample);
        }
    }

    private void runGuarded(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            handleFailure(e);
        }
    }

    /** Handles an exception from a simulated thread, a client callback or the simulation runtime. */
    private void handleFailure(String source, Throwable failure) {
        recordViolation(Violations.of(source, failure, settings.workload));
    }

    private void handleFailure(Throwable failure) {
        handleFailure(WORKLOAD, failure);
    }

    private void recordViolation(InvariantViolation found) {
        if (violation == null) {
            violation = found;
            violatedNs = runtime.time().nowNs();
            Handles.deployment(deployment).allInstances().forEach(instance -> instance.onViolation(found.toString()));
        }
    }

    // ---- node events

    @Override
    public void onChange(String node) {
        changed = true;
    }

    @Override
    public void onEvent(String node, String event) {
        probes.add(event);
    }

    @Override
    public void dispatch(Consumer<ClusterListener> event) {
        event.accept(this);
        if (!listeners.isEmpty() && violation == null) {
            runGuarded(() -> listeners.forEach(event));
        }
    }

    @Override
    public void onFailure(String node, Throwable failure) {
        if (!Violations.isCausedByDiskFault(deployment, node, failure)) {
            recordViolation(Violations.ofCrash(node, failure));
        } else if (isOver()) {
            runLater(Duration.ZERO, deployment::healAll); // the node exited just as the faults were healed
        }
    }

    // ---- Run

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    @Override
    public long nowMs() {
        return sinceStartNs() / 1_000_000;
    }

    @Override
    public <T> T shared(Class<T> kind, Supplier<T> factory) {
        return shared.get(kind, factory);
    }

    @Override
    public void listen(ClusterListener listener) {
        listeners.add(listener);
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public FaultPlan plan() {
        return plan;
    }

    @Override
    public Duration duration() {
        return settings.duration;
    }

    @Override
    public int clients() {
        return settings.clients;
    }

    @Override
    public int operations() {
        return settings.operations;
    }

    @Override
    public RandomGenerator random(String purpose) {
        return new RunRandom(random.fork(Objects.requireNonNull(purpose, "purpose")));
    }

    @Override
    public History history() {
        return history;
    }

    private long sinceStartNs() {
        return runtime.time().nowNs() - startNs;
    }

    @Override
    public SimulatedClient client(String name) {
        return clients.computeIfAbsent(name, key -> SimulatedClient.of(deployment, key));
    }

    @Override
    public SimulatedThread thread(String name, SimulatedThread.Body body) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(body, "body");
        return new SimulatedThread(threads.start(name, body));
    }

    @Override
    public void sleep(Duration length) {
        runtime.threads().sleep(TimeLimits.check("length", length));
    }

    @Override
    public boolean await(BooleanSupplier condition, Duration limit) {
        return runtime.threads().await(condition, TimeLimits.check("limit", limit));
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        Objects.requireNonNull(task, "task");
        runLater(TimeLimits.check("delay", delay), collector.track(task));
    }

    private void runLater(Duration delay, Runnable task) {
        runtime.after(delay, () -> {
            if (violation == null) {
                runGuarded(task);
            }
        });
    }

    @Override
    public boolean isOver() {
        return executor.isOver();
    }

    @Override
    public void reached(String probe) {
        probes.add(Objects.requireNonNull(probe, "probe"));
    }

    @Override
    public void fail(String invariant, String message) {
        if (Objects.requireNonNull(invariant, "invariant").isBlank()) {
            throw new IllegalArgumentException("invariant=\"" + invariant + "\" must not be blank");
        }
        recordViolation(new InvariantViolation(invariant, Objects.requireNonNull(message, "message")));
    }
}
