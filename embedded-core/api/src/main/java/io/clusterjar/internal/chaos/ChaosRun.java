package io.clusterjar.internal.chaos;

import io.clusterjar.ActiveFault;
import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterjarException;
import io.clusterjar.Fault;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.deployment.Waiter;
import io.clusterjar.internal.fault.NodeFaults;
import io.clusterjar.internal.fault.Targets;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One fault plan on a live deployment. It has no thread: timers of the cluster clock run each step at a safepoint, so
 * the plan follows clock changes. State is modified only at safepoints.
 */
final class ChaosRun implements Chaos {
    private static final Duration REPAIR_POLL_PERIOD = Duration.ofMillis(100);
    private static final double MAX_WAIT_MS = (double) Duration.ofDays(365).toMillis();

    private final Deployment deployment;
    private final Launcher launcher;
    private final ChaosSpec spec;
    private final FaultPlan plan;
    private final Duration repairLimit;
    private final int resets;
    private final PlanExecutor executor;
    /** The clock speed, and the entry of this run in the fault registry. */
    private final List<Fault> registered = new ArrayList<>();
    /** The nodes that a disk fault of the plan may stop, or keep from restarting. */
    private final List<Server> diskTargets = new ArrayList<>();

    private final AtomicReference<@Nullable Failure> unreported = new AtomicReference<>();
    private volatile boolean finished;

    private record Failure(String message, @Nullable Throwable cause) {}

    /** @param repairLimit the cluster time that repairs may take after the plan has ended */
    ChaosRun(Deployment deployment, ChaosSpec spec, FaultPlan plan, Duration repairLimit) {
        this.deployment = deployment;
        this.launcher = deployment.launcher();
        this.spec = spec;
        this.plan = plan;
        this.repairLimit = repairLimit;
        this.resets = launcher.resets();
        this.executor = new PlanExecutor(
                deployment, (step, delay, task) -> after(delay, () -> guard("step " + step, task)), this::onInjected);
    }

    /** Starts the plan. Called at a safepoint. Changes nothing if the clock speed is rejected. */
    void start() {
        if (spec.speed() != 1) {
            registered.add(deployment.clock().speed(spec.speed()));
        }
        registered.add(deployment
                .faultRegistry()
                .inject(value(), null, () -> executor.start(plan, spec.duration()), this::stop));
        after(spec.duration(), this::stop);
    }

    /** Returns the fault that represents this plan in the registry. */
    Fault registeredFault() {
        return registered.getLast();
    }

    private void after(Duration delay, Runnable task) {
        launcher.after(delay, () -> {
            if (isActive()) {
                launcher.ifOpen(() -> {
                    if (isActive()) {
                        task.run();
                    }
                });
            }
        });
    }

    private void onInjected(FaultValue value, Fault fault) {
        if (value.type().target() == Target.DISK) {
            for (Server node : new Targets(deployment, true).servers(value.selector("node"))) {
                if (!diskTargets.contains(node)) {
                    diskTargets.add(node);
                }
            }
        }
    }

    /** Runs a task of the plan at a safepoint. An exception is kept for the test, and stops the plan. */
    void guard(String activity, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            fail(activity + " threw " + e, e);
            if (executor.isOver()) {
                finish();
            } else {
                stop();
            }
        }
    }

    private void fail(String message, @Nullable Throwable cause) {
        deployment.note("chaos failed: " + message);
        Failure first = unreported.compareAndExchange(null, new Failure(message, cause));
        if (first != null && first.cause != null && cause != null && cause != first.cause) {
            first.cause.addSuppressed(cause);
        }
    }

    private void stop() {
        if (!executor.isOver()) {
            guard("healing", executor::stop);
            awaitRepairs(repairLimit);
        }
    }

    private void awaitRepairs(Duration remaining) {
        guard("healing", () -> {
            List<String> unhealed = executor.unhealedFaults();
            if (unhealed.isEmpty()) {
                restartDiskTargets();
                finish();
            } else if (remaining.isNegative()) {
                fail("not repaired within " + Durations.format(repairLimit) + ": " + String.join(", ", unhealed), null);
                finish();
            } else {
                if (remaining.equals(repairLimit)) {
                    restartDiskTargets(); // repairs need every node
                }
                after(REPAIR_POLL_PERIOD, () -> awaitRepairs(remaining.minus(REPAIR_POLL_PERIOD)));
            }
        });
    }

    private void restartDiskTargets() {
        diskTargets.stream()
                .filter(node -> !NodeFaults.isUp(node) && deployment.servers().contains(node))
                .forEach(NodeFaults::restart);
    }

    private void finish() {
        finished = true;
        registered.forEach(Fault::close);
    }

    /** Throws the error that stopped the plan, unless it has been thrown before. */
    void throwUnreported() {
        Failure failure = unreported.getAndSet(null);
        if (failure != null) {
            throw new ClusterjarException("The fault plan failed: " + failure.message + "\n" + this, failure.cause);
        }
    }

    /** Returns true if the deployment has not been reset since the plan started. */
    boolean isSinceLastReset() {
        return launcher.resets() == resets;
    }

    @Override
    public FaultPlan plan() {
        return plan;
    }

    @Override
    public long seed() {
        return spec.seed();
    }

    @Override
    public boolean isActive() {
        return !finished && isSinceLastReset() && !launcher.isClosed();
    }

    @Override
    public void await() {
        boolean freezes = plan.steps().stream().anyMatch(step -> step.fault().faultKind() == ActiveFault.Kind.FREEZE);
        BooleanSupplier frozen = () -> freezes && deployment.clock().isFrozen();
        while (isActive()) {
            double speed =
                    launcher.runtime().followsRealTime() ? deployment.clock().speed() : 1;
            long expectedMs = (long)
                    Math.min(MAX_WAIT_MS, spec.duration().plus(repairLimit).toMillis() / speed);
            deployment
                    .await()
                    .atMost(Waiter.DEFAULT_TIMEOUT.plusMillis(expectedMs))
                    .poll("the fault plan to end", () -> !isActive() || frozen.getAsBoolean());
            if (isActive()) { // a freeze step ends only when the clock is advanced
                deployment.clock().advanceUntil(() -> !isActive() || !frozen.getAsBoolean(), spec.duration());
            }
        }
        throwUnreported();
    }

    @Override
    public void close() {
        launcher.ifOpen(() -> {
            if (isActive()) {
                stop();
            }
        });
        if (isActive() && (launcher.runtime().canBlock() || !launcher.runtime().followsRealTime())) {
            deployment.clock().advanceUntil(() -> !isActive(), repairLimit.plusSeconds(1));
        }
        throwUnreported();
    }

    @Override
    public String description() {
        return value().toString();
    }

    private FaultValue value() {
        return FaultValue.of(ActiveFault.Kind.CHAOS, "seed", spec.seed(), "duration", spec.duration());
    }

    @Override
    public String toString() {
        return "chaos: " + ChaosText.attributes(spec, plan);
    }
}
