package io.clusterjar.internal.simulation.app;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records whether a run has tried a race or a fault at all. A request is what the test sends to an instance: an HTTP
 * request or a task. Used only by the thread that has control.
 */
public final class RequestCoverage {
    /** The probe of a run in which two requests were in progress at once. */
    public static final String OVERLAP = "requests-overlapped";

    /** The probe of a run in which a fault hit a request in progress, or a call of an instance. */
    public static final String FAULT = "fault-met-request";

    private final Map<String, Integer> openByInstance = new HashMap<>();
    private final Set<String> probes = new LinkedHashSet<>();
    private int open;

    private long started;

    /** The requests minus their calls, since no request was last in progress. */
    private long requestsWithoutCall;

    private boolean severalCalls;

    public void onRequestStarted(String instance) {
        openByInstance.merge(instance, 1, Integer::sum);
        started++;
        requestsWithoutCall = open == 0 ? 1 : requestsWithoutCall + 1;
        if (++open > 1) {
            probes.add(OVERLAP);
        }
    }

    public void onRequestEnded(String instance) {
        openByInstance.merge(instance, -1, Integer::sum);
        open--;
    }

    public void onCallOfRequest() {
        severalCalls |= --requestsWithoutCall < 0;
    }

    /** Returns true if a request, or a group of overlapping ones, has made more than one call per request. */
    public boolean hasSeenSeveralCalls() {
        return severalCalls;
    }

    public long startedRequests() {
        return started;
    }

    public boolean hasOpenRequests() {
        return open > 0;
    }

    /** Records that a running instance is paused or killed. */
    void onInterrupted(String instance) {
        if (openByInstance.getOrDefault(instance, 0) > 0) {
            onFaultMet();
        }
    }

    void onFaultMet() {
        probes.add(FAULT);
    }

    public Set<String> probes() {
        return Collections.unmodifiableSet(probes);
    }
}
