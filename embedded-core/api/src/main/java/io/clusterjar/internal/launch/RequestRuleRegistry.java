package io.clusterjar.internal.launch;

import io.clusterjar.engine.intercept.CommandOutcomes;
import io.clusterjar.engine.intercept.JournalBuffer;
import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.intercept.JournalText;
import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.engine.intercept.RequestFilter;
import io.clusterjar.engine.intercept.RequestRule;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.intercept.RequestView;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.Links;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a deployment's request rules and journals, and installs them on every incarnation of its nodes. Changed at
 * safepoints.
 */
public final class RequestRuleRegistry {
    private static final String PLANE = "client ";

    private final Launcher launcher;
    private final boolean journal;
    private final RecordingSwitch recordingSwitch;
    private final List<RequestRule> rules = new ArrayList<>();
    /**
     * The active journals and their readers. The references are weak, because a test may drop a journal without closing
     * it.
     */
    private final Map<JournalBuffer, WeakReference<Object>> logs = new LinkedHashMap<>();

    private @Nullable Consumer<ManagedNode> killListener;
    private @Nullable CommandOutcomes outcomes;

    /** An installed request rule. Closing it removes the rule, and must be done at a safepoint. */
    public final class InstalledRule implements InjectedFault {
        private final RequestRule rule;
        private final String description;
        /** The last incarnation that the rule killed, by node. Never iterated. */
        private final Map<ManagedNode, Integer> killed = new ConcurrentHashMap<>();

        private volatile boolean active = true;

        private InstalledRule(RequestFilter filter, long first, long last, RequestAction action, String description) {
            this.description = description;
            this.rule = new RequestRule(filter, first, last, action, request -> onTriggered(request, action));
        }

        private void onTriggered(RequestView request, RequestAction action) {
            LinkId link = new LinkId(request.endpoint(), request.node(), StreamPlane.CLIENT);
            launcher.recorder().onStopped(this, link, text(request), true);
            if (action instanceof RequestAction.Crash) {
                launcher.nodes().stream()
                        .filter(managedNode -> managedNode.name().equals(request.node()))
                        .forEach(managedNode -> killed.put(managedNode, managedNode.incarnation()));
            }
        }

        public RequestRule rule() {
            return rule;
        }

        @Override
        public void close() {
            if (active) {
                active = false;
                rules.remove(rule);
                installOnAll();
                launcher.recorder().onFaultEnded(this);
            }
        }

        @Override
        public boolean isActive() {
            return active && !launcher.runtime().network().isShutDown();
        }

        @Override
        public String description() {
            return description;
        }

        /** Returns true if the node is down because of this rule. */
        public boolean hasKilled(ManagedNode managedNode) {
            return managedNode.isDown() && killed.getOrDefault(managedNode, 0) == managedNode.incarnation();
        }
    }

    RequestRuleRegistry(Launcher launcher, LaunchSpec spec) {
        this.launcher = launcher;
        this.journal = spec.journal();
        recordingSwitch = new RecordingSwitch(launcher, spec.recordRequests());
    }

    public RecordingSwitch recordingSwitch() {
        return recordingSwitch;
    }

    /** Returns true if requests are recorded from the start. */
    public boolean keepsJournal() {
        return journal;
    }

    /** Returns a request's arrival time in epoch milliseconds. */
    public long wallMs(JournalRecord exchange) {
        return launcher.runtime().time().wallMsAt(exchange.arrivalNs());
    }

    /** Sets the listener for nodes that a rule kills. It is called on the node's loop. */
    public void setKillListener(Consumer<ManagedNode> listener) {
        killListener = listener;
    }

    void onKilled(ManagedNode managedNode) {
        if (killListener != null) {
            killListener.accept(managedNode);
        }
    }

    /**
     * Installs a rule that applies {@code action} to the matching requests numbered {@code first} to {@code last},
     * counting from 1. Must be called at a safepoint.
     */
    public InstalledRule addRule(
            RequestFilter filter, long first, long last, RequestAction action, Links links, String description) {
        InstalledRule installed = new InstalledRule(filter, first, last, action, description);
        launcher.recorder().onFaultStarted(installed, links);
        rules.add(installed.rule);
        installOnAll();
        return installed;
    }

    private static String text(RequestView request) {
        String command = PLANE + request.command().toUpperCase(Locale.ROOT).replace('|', ' ');
        return request.keys().isEmpty() || request.hidesArguments()
                ? command
                : command + " " + Bytes.text(request.keys().getFirst());
    }

    /**
     * Records all requests in {@code log} until {@link #stopJournal} is called or {@code reader} is garbage collected.
     */
    public void startJournal(JournalBuffer log, Object reader) {
        launcher.atSafepoint(() -> {
            logs.values().removeIf(other -> other.refersTo(null));
            logs.put(log, new WeakReference<>(reader));
            installOnAll();
        });
    }

    /** Removes journals whose readers have been collected. Called at a safepoint. */
    void pruneJournals() {
        if (logs.values().removeIf(reader -> reader.refersTo(null))) {
            installOnAll();
        }
    }

    public void stopJournal(JournalBuffer log) {
        launcher.ifOpen(() -> {
            logs.remove(log);
            installOnAll();
        });
    }

    /** Adds a request to the timeline. Thread-safe. */
    public void addToTimeline(JournalRecord exchange) {
        TimelineRecorder recorder = launcher.recorder();
        recorder.recordRequest(
                recorder.lane(exchange.node(), TimelineLane.Type.NODE),
                exchange.endpoint(),
                exchange.durationNs(),
                text(exchange).substring(PLANE.length()) + " -> " + JournalText.reply(exchange));
    }

    /** Passes the outcomes of all further requests to {@code tally}. Only for virtual time. */
    public void setOutcomes(CommandOutcomes tally) {
        outcomes = tally;
        installOnAll();
    }

    private void installOnAll() {
        launcher.nodes().forEach(this::installOn);
    }

    /** Installs the current rules and journals on a node. */
    void installOn(ManagedNode managedNode) {
        String node = managedNode.name();
        List<RequestRule> applicable = rules.isEmpty()
                ? List.of()
                : rules.stream().filter(rule -> rule.appliesTo(node)).toList();
        managedNode.setRequestRules(new RequestRules(
                node,
                applicable,
                List.copyOf(logs.keySet()),
                managedNode.failedRequests(),
                outcomes,
                launcher.runtime().time().nowNsSupplier()));
    }
}
