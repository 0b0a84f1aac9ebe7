package io.clusterjar.agent.internal.run;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.internal.entropy.ProcessStart;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.internal.simulation.app.AppInstance;
import io.clusterjar.internal.simulation.app.AppProcess;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Starts the incarnations of one instance, applies faults to them, and decides whether a failed start-up is retried.
 * Used only by the thread that has control.
 */
final class Supervisor implements AppProcess {
    /** How long start-up may keep failing after faults, for example until a failover has completed. */
    private static final long RETRY_LIMIT_MS = 60_000;

    private final ApplicationRun application;
    private final SimulatedInstance instance;
    private final Run run;
    private final AppInstance state;
    private @Nullable SimProcess process;
    /** The launcher of the current incarnation. */
    private @Nullable Launcher launcher;

    private boolean ready;
    private boolean hasStarted;
    private Duration skew = Duration.ZERO;
    /** The time of the first of the consecutive failures to start while no fault was active, or -1. */
    private long failingSinceMs = -1;

    Supervisor(ApplicationRun application, SimulatedInstance instance) {
        this.application = application;
        this.instance = instance;
        this.run = application.run();
        this.state = AppWorkload.instancesOf(run).register(instance.name(), this);
    }

    AppInstance state() {
        return state;
    }

    /** Returns the current incarnation, which may be dead. */
    SimProcess process() {
        return Objects.requireNonNull(process);
    }

    /** Returns the launcher of the current incarnation. Called only on its threads. */
    Launcher launcher() {
        return Objects.requireNonNull(launcher);
    }

    @Override
    public boolean isRunning() {
        return ready && process().isAlive();
    }

    /** Returns true if any incarnation has completed its start-up. */
    boolean hasStarted() {
        return hasStarted;
    }

    @Override
    public void start() {
        SimProcess started = application.startProcess(instance.name());
        process = started;
        ready = false;
        started.setClockSkewNs(skew.toNanos());
        ProcessStart.of(started);
        application.startAwaited(started, "main", () -> launch(started));
    }

    private void launch(SimProcess started) throws Exception {
        boolean wasDisturbed = hasFaultBegun();
        try {
            Launcher created = Launcher.of(instance.service().application(), application.loader());
            launcher = created;
            created.launch(instance.service(), application.loader(), instance);
        } catch (Exception e) {
            if (!(wasDisturbed || hasFaultBegun()) || hasFailedTooLong()) {
                throw e;
            }
            run.reached("start-up-failed");
            state.exited("start-up failed: " + e);
            started.kill();
            return;
        }
        ready = true;
        hasStarted = true;
        failingSinceMs = -1;
    }

    private boolean hasFaultBegun() {
        return process().incarnation() > 1
                || !run.deployment().activeFaults().isEmpty()
                || run.plan().steps().stream().anyMatch(step -> step.at().toMillis() <= run.nowMs());
    }

    private boolean hasFailedTooLong() {
        if (!run.deployment().activeFaults().isEmpty()) {
            failingSinceMs = -1;
            return false;
        }
        if (failingSinceMs < 0) {
            failingSinceMs = run.nowMs();
        }
        return run.nowMs() - failingSinceMs >= RETRY_LIMIT_MS;
    }

    @Override
    public boolean ownsCurrentThread() {
        Task current = Task.running();
        return current != null && current.process() == process;
    }

    @Override
    public void pause() {
        process().pause();
    }

    @Override
    public void resume() {
        process().resume();
    }

    @Override
    public void kill() {
        process().kill();
    }

    @Override
    public void skew(Duration offset) {
        skew = offset;
        process().setClockSkewNs(offset.toNanos());
    }

    /** Kills the instance for the rest of the run. */
    void stop() {
        state.detach();
        if (process != null) {
            process.kill();
        }
    }
}
