package io.clusterjar.internal.simulation.app;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.timeline.ClientLanes.Outcome;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls of a simulated application and its test: the last ones, and their faults. Used only by the thread that has control. */
public final class AppCalls {
    /** A fault that waits for a call. */
    public interface Trigger {
        /** Returns what happens to a call, or null. A call that an older fault has taken is only counted. */
        AppCall.@Nullable Interruption select(AppCall call, CallPlace place, boolean taken);
    }

    /**
     * The call that a fault has selected.
     *
     * @param explicit an equivalent fault that names the call by a pattern
     */
    public record Hit(AppCall call, FaultValue explicit) {}

    private final Deployment deployment;
    private final RequestCoverage coverage;
    private final CallPlaces places = new CallPlaces();
    private final RecentCalls recent = new RecentCalls(this);
    private final FaultWindows windows = new FaultWindows();
    private final List<Consumer<AppCall>> observers = new ArrayList<>();
    private final List<Trigger> triggers = new ArrayList<>();
    private final Map<FaultValue, Hit> hits = new LinkedHashMap<>();
    private long startNs;
    private Consumer<AppCall> listener = _ -> {};

    AppCalls(Deployment deployment, RequestCoverage coverage) {
        this.deployment = deployment;
        this.coverage = coverage;
    }

    /** Makes the current time the origin of reported times, as it is for the plan. */
    void onRunStarted() {
        startNs = nowNs();
    }

    public RecentCalls recent() {
        return recent;
    }

    /** Sets the listener that the sending thread calls for each call of an instance that has started. */
    public void setListener(Consumer<AppCall> listener) {
        this.listener = listener;
    }

    /** Passes each call of an instance to an observer when it is sent, until {@link #removeObserver}. */
    public void addObserver(Consumer<AppCall> observer) {
        observers.add(observer);
    }

    public void removeObserver(Consumer<AppCall> observer) {
        observers.remove(observer);
    }

    /** Records that a step of the plan has begun. */
    public void onInjected(FaultValue value, Fault fault) {
        if (value.kind() == ActiveFault.Kind.REQUEST) {
            windows.onRequestFault(value.toString());
        } else if (value.kind() != ActiveFault.Kind.CALL && fault.isActive()) {
            openWindow(value.toString());
        }
    }

    private void openWindow(String fault) {
        windows.open(new RecentCalls.Note(nowNs(), formatTime(nowNs()) + " fault: " + fault), recent.lines());
    }

    /** Records that a thread of an instance or of the test interrupts another. */
    public void onInterrupt(String client, String thread, String target) {
        RecentCalls.Note note = new RecentCalls.Note(
                nowNs(), formatTime(nowNs()) + " " + client + " [" + thread + "] interrupts [" + target + "]");
        recent.moveToEnd(note);
        windows.add(note);
    }

    /** Describes the calls before and after each fault, unless the run has had many, as it does before shrinking. */
    public List<String> describeAroundFaults() {
        return rankAroundFaults().stream().map(FaultWindows.Ranked::text).toList();
    }

    public List<FaultWindows.Ranked> rankAroundFaults() {
        return windows.describe();
    }

    public void add(Trigger trigger) {
        triggers.add(trigger);
    }

    public void remove(Trigger trigger) {
        triggers.remove(trigger);
    }

    public void onHit(FaultValue fault, Hit hit) {
        hits.putIfAbsent(fault, hit);
        openWindow(fault.toString());
        coverage.onFaultMet();
        deployment.note(
                fault + " hits " + hit.call.client() + " at " + hit.call.text().verb());
    }

    /** Returns the first hit of each fault, oldest first. */
    public Map<FaultValue, Hit> hits() {
        return Collections.unmodifiableMap(hits);
    }

    /** Describes the steps that start by a time, each with the call that it has hit. Omits random ones that hit none. */
    public List<String> describe(FaultPlan plan, Duration until) {
        List<String> lines = new ArrayList<>();
        for (FaultStep step : plan.steps()) {
            FaultValue fault = FaultValue.of(step.fault());
            Hit hit = hits.get(fault);
            if (step.at().compareTo(until) <= 0 && (hit != null || !fault.has("seed"))) {
                lines.add(step + (hit != null ? ", at " + hit.call.describe() : isUnused(fault) ? ", at no call" : ""));
            }
        }
        return lines;
    }

    private boolean isUnused(FaultValue fault) {
        return fault.kind() == ActiveFault.Kind.CALL && !fault.has("seed") && !hits.containsKey(fault);
    }

    /** Describes the last calls, in the order in which they reached their servers. */
    public List<String> describeRecent() {
        return recent.describe();
    }

    /** Returns the interruption of the oldest fault that selects the call. The calls of a start-up and of the test have none. */
    AppCall.@Nullable Interruption onSent(AppCall call) {
        recent.moveToEnd(call);
        if (isRequestOfTest(call)) {
            coverage.onRequestStarted(instanceAt(call.server()));
        }
        if (!deployment.instances().isServing(call.client())) {
            return null;
        }
        listener.accept(call);
        observers.forEach(observer -> observer.accept(call));
        if (call.isOnFaultyLink()) {
            coverage.onFaultMet();
        }
        CallPlace place = places.visit(call.text());
        AppCall.Interruption first = null;
        for (Trigger trigger : List.copyOf(triggers)) {
            AppCall.Interruption interruption = trigger.select(call, place, first != null);
            if (interruption != null) {
                triggers.remove(trigger);
                first = interruption;
            }
        }
        return first;
    }

    void onEnded(AppCall call, long sentNs, Outcome outcome) {
        if (outcome != Outcome.SUCCEEDED) {
            windows.takeRequestFault().ifPresent(this::openWindow);
        }
        if (!recent.isFrozen() && !recent.collapseIfRepeated(call)) {
            windows.add(call);
        }
        if (isRequestOfTest(call)) {
            coverage.onRequestEnded(instanceAt(call.server()));
        }
        if (outcome == Outcome.UNKNOWN && deployment.instances().isServing(call.client()) && isAnyFaultInEffect()) {
            coverage.onFaultMet();
        }
        if (call.text().protocol() == CallText.Protocol.HTTP) {
            record(call.client() + " HTTP", call.withResult(), sentNs, outcome);
        }
    }

    /** Returns the part of its master's stream that a node lacks, or 0 if it is no replica. */
    long lagBytes(String endpoint) {
        for (Server node : deployment.nodes()) {
            if (node.name().equals(endpoint) && node.isRunning()) {
                return node.master()
                        .map(master -> master.replicationOffset() - node.replicationOffset())
                        .orElse(0L);
            }
        }
        return 0;
    }

    private boolean isRequestOfTest(AppCall call) {
        return call.text().protocol() == CallText.Protocol.HTTP
                && !deployment.instances().has(call.client());
    }

    private static String instanceAt(String endpoint) {
        return endpoint.substring(endpoint.indexOf(':') + 1);
    }

    /** Returns true if a fault has been injected, even one that has ended or waits for a call. */
    public boolean hasHadFault() {
        return !deployment.launcher().recorder().faultHistory().entries().isEmpty();
    }

    /** Returns true if a fault is active, other than one that waits for a call. */
    public boolean isAnyFaultInEffect() {
        return deployment.faultRegistry().active().stream()
                .anyMatch(entry -> entry.value().kind() != ActiveFault.Kind.CALL);
    }

    /** Adds an operation that ends now to the timeline. */
    void record(String laneName, String text, long sinceNs, Outcome outcome) {
        TimelineRecorder recorder = deployment.launcher().recorder();
        TimelineLane lane = recorder.lane(laneName, TimelineLane.Type.CLIENT);
        String line =
                ReportText.truncate(text, CallText.MAX_CHARS).replace('\r', ' ').replace('\n', ' ');
        recorder.record(EventKind.OPERATION, lane, null, recorder.sinceStartNs(sinceNs), outcome.ordinal(), 0, line);
    }

    long nowNs() {
        return deployment.launcher().runtime().time().nowNs();
    }

    String formatTime(long atNs) {
        return String.format(Locale.ROOT, "%.4fs", (atNs - startNs) / 1e9);
    }
}
