package io.clusterjar.internal.chaos;

import io.clusterjar.Fault;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.FaultInjector;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Injects and heals the steps of a plan, in a simulation or a live deployment. Used while no node is executing. */
public final class PlanExecutor {
    private final Deployment deployment;
    private final Scheduler scheduler;
    private final BiConsumer<FaultValue, Fault> onInjected;
    private final List<Fault> activeFaults = new ArrayList<>();
    private boolean over;

    /** Runs the tasks of steps and handles their exceptions. */
    public interface Scheduler {
        /** Runs {@code task} after {@code delay} of cluster time. */
        void schedule(FaultStep step, Duration delay, Runnable task);
    }

    public PlanExecutor(Deployment deployment, Scheduler scheduler, BiConsumer<FaultValue, Fault> onInjected) {
        this.deployment = deployment;
        this.scheduler = scheduler;
        this.onInjected = onInjected;
    }

    /** Schedules the steps that start within {@code duration}. */
    public void start(FaultPlan plan, Duration duration) {
        for (FaultStep step : plan.steps()) {
            if (step.at().compareTo(duration) < 0) {
                scheduler.schedule(step, step.at(), () -> inject(step));
            }
        }
    }

    private void inject(FaultStep step) {
        if (over) {
            return;
        }
        deployment.launcher().recorder().record(EventKind.DEPLOYMENT, null, null, "plan: " + step);
        FaultValue value = FaultValue.of(step.fault());
        Fault fault = FaultInjector.injectStep(deployment, value);
        activeFaults.add(fault);
        onInjected.accept(value, fault);
        scheduler.schedule(step, step.lasting(), () -> {
            if (!over) {
                fault.close();
                activeFaults.removeIf(active -> !active.isActive());
            }
        });
    }

    /** Cancels the remaining steps and heals the faults. Repairs with several steps continue in the background. */
    public void stop() {
        over = true;
        CleanupSteps steps = new CleanupSteps();
        activeFaults.forEach(fault -> steps.run(fault::close));
        steps.rethrow();
    }

    /** Returns true once {@link #stop} has been called. */
    public boolean isOver() {
        return over;
    }

    /** Returns the descriptions of the faults that are still active. */
    public List<String> unhealedFaults() {
        return activeFaults.stream()
                .filter(Fault::isActive)
                .map(Fault::description)
                .toList();
    }
}
