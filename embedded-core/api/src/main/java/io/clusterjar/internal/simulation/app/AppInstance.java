package io.clusterjar.internal.simulation.app;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.Fault;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An application instance: its state, its faults and its lane in the timeline. As on a node, at most one fault of each
 * kind is active, and a crash ends a pause. Used only by the thread that has control.
 */
public final class AppInstance {
    /** The time after which a process that has exited is restarted, as a supervisor would do. */
    public static final Duration RESTART_DELAY = Duration.ofSeconds(5);

    private static final int MAX_ERROR_CHARS = 300;

    /** The state of the process. */
    public enum State {
        RUNNING,
        PAUSED,
        DOWN
    }

    private final Deployment deployment;
    private final VirtualTimeRuntime runtime;
    private final TimelineRecorder recorder;
    private final TimelineLane lane;
    private final AppProcess process;
    private final Map<Kind, InstanceFault> faults = new EnumMap<>(Kind.class);
    private State state = State.RUNNING;
    private Duration skew = Duration.ZERO;
    private int restarts;
    private String lastError = "";
    private boolean detached;

    AppInstance(Deployment deployment, String name, AppProcess process) {
        this.deployment = deployment;
        this.runtime = VirtualTimeRuntime.of(deployment.launcher().runtime());
        this.recorder = deployment.launcher().recorder();
        this.lane = recorder.lane(name, TimelineLane.Type.CLIENT);
        this.process = process;
        record(EventKind.STARTED, ViewPorts.endpoint(name));
    }

    public String name() {
        return lane.name();
    }

    public State state() {
        return state;
    }

    boolean isServing() {
        return process.isRunning();
    }

    /** Injects a pause, crash or skew whose selector is this instance. Returns null if the state does not allow it. */
    public @Nullable Fault inject(FaultValue fault) {
        if (detached) {
            return null;
        }
        if (state == State.RUNNING && fault.kind() != Kind.SKEW) {
            deployment.instances().coverage().onInterrupted(name());
        }
        return switch (fault.kind()) {
            case PAUSE -> state == State.RUNNING ? pause(fault) : null;
            case CRASH -> state == State.DOWN ? null : crash(fault);
            case SKEW -> {
                InstanceFault injected = add(fault, () -> setSkew(Duration.ZERO));
                setSkew(fault.duration("offset"));
                yield injected;
            }
            default -> throw new IllegalArgumentException(fault + " is not a fault of an application instance");
        };
    }

    /** Pauses the process until {@link #resume} or healing, if it is running. */
    public void pause() {
        var _ = inject(FaultValue.ofNode(Kind.PAUSE, Selector.client(name())));
    }

    /** Resumes the process, if it is paused. */
    public void resume() {
        heal(Kind.PAUSE);
    }

    /** Kills the process until {@link #restart} or healing, unless it is down. */
    public void kill() {
        var _ = inject(FaultValue.ofNode(Kind.CRASH, Selector.client(name())));
    }

    /** Starts a new incarnation now. Kills the current one first, if there is one. */
    public void restart() {
        kill();
        heal(Kind.CRASH);
        if (state == State.DOWN && !detached) {
            start();
        }
    }

    /** Corrects the clock, and resumes or restarts the process. */
    public void heal() {
        heal(Kind.SKEW);
        heal(Kind.PAUSE);
        heal(Kind.CRASH);
    }

    private Fault pause(FaultValue fault) {
        InstanceFault injected = add(fault, () -> {
            enter(State.RUNNING, EventKind.RESUMED, "");
            process.resume();
        });
        if (fault.has("duration")) {
            runtime.after(fault.duration("duration"), injected::close);
        }
        enter(State.PAUSED, EventKind.PAUSED, "");
        process.pause();
        return injected;
    }

    private Fault crash(FaultValue fault) {
        forget(Kind.PAUSE);
        InstanceFault injected = add(fault, this::start);
        enter(State.DOWN, EventKind.CRASHED, "");
        process.kill();
        return injected;
    }

    private void start() {
        restarts++;
        enter(State.RUNNING, EventKind.STARTED, ViewPorts.endpoint(name()));
        process.start();
    }

    private void setSkew(Duration offset) {
        skew = offset;
        recorder.record(EventKind.CLOCK_SKEWED, lane, null, offset.toMillis(), 0, 0);
        process.skew(offset);
    }

    /**
     * Records that the process has ended by itself, for example because Redis was unreachable at start-up. The caller
     * ends its threads and connections. It is restarted after {@link #RESTART_DELAY}.
     */
    public void exited(String reason) {
        if (state != State.DOWN && !detached) {
            forget(Kind.PAUSE);
            lastError = summary(reason);
            enter(State.DOWN, EventKind.FAILED, lastError);
            int restartsAtExit = restarts;
            runtime.after(RESTART_DELAY, () -> {
                if (restarts == restartsAtExit && !detached) {
                    start();
                }
            });
        }
    }

    /** Marks the run's violation on this instance in the timeline and the report, if one of its threads found it. */
    public void onViolation(String message) {
        deployment.instances().calls().recent().freeze();
        if (process.ownsCurrentThread()) {
            lastError = summary(message);
            recorder.record(EventKind.VIOLATION, lane, null, lastError);
        }
    }

    /** Records that the workload ends the process for good, and stops calling it. */
    public void stopped() {
        detach();
        List.copyOf(faults.keySet()).forEach(this::forget);
        if (state != State.DOWN) {
            enter(State.DOWN, EventKind.STOPPED, "");
        }
    }

    /** Stops calling the process, because the run has ended. */
    public void detach() {
        detached = true;
    }

    /** Returns the name and the state, for the failure report. */
    public String describe() {
        return name()
                + switch (state) {
                    case RUNNING -> " running";
                    case PAUSED -> " paused";
                    case DOWN -> " down";
                }
                + (restarts == 0 ? "" : " restarts " + restarts)
                + (skew.isZero() ? "" : " skew " + Durations.format(skew))
                + (lastError.isEmpty() ? "" : " last error: " + lastError);
    }

    private static String summary(String error) {
        return ReportText.truncate(error.lines().findFirst().orElse(""), MAX_ERROR_CHARS);
    }

    private void enter(State next, EventKind event, String text) {
        state = next;
        record(event, text);
    }

    private void record(EventKind event, String text) {
        recorder.record(event, lane, null, text);
        runtime.trace().event(name(), "supervisor", event.label(), restarts);
    }

    private InstanceFault add(FaultValue fault, Runnable heal) {
        forget(fault.kind());
        InstanceFault added = deployment.faultRegistry().inject(fault, null, () -> new InstanceFault(fault, heal));
        faults.put(fault.kind(), added);
        return added;
    }

    /** Ends the fault of this kind without reverting it. */
    private void forget(Kind kind) {
        InstanceFault fault = faults.remove(kind);
        if (fault != null) {
            fault.active = false;
            deployment.faultRegistry().remove(fault);
        }
    }

    private void heal(Kind kind) {
        InstanceFault fault = faults.get(kind);
        if (fault != null) {
            fault.close();
        }
    }

    private final class InstanceFault implements Fault {
        private final FaultValue value;
        private final Runnable heal;
        private volatile boolean active = true;

        InstanceFault(FaultValue value, Runnable heal) {
            this.value = value;
            this.heal = heal;
        }

        @Override
        public boolean isActive() {
            return active && !runtime.isClosed();
        }

        @Override
        public void close() {
            if (isActive() && !detached) {
                forget(value.kind());
                heal.run();
            }
        }

        @Override
        public String description() {
            return value.toString();
        }

        @Override
        public String toString() {
            return value.toString();
        }
    }
}
