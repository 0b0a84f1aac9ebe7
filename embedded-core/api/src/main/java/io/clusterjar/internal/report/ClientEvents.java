package io.clusterjar.internal.report;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.findings.ClientRequest;
import io.clusterjar.internal.findings.Findings;
import io.clusterjar.internal.findings.Loss;
import io.clusterjar.internal.timeline.ClientLanes;
import io.clusterjar.internal.timeline.ClientLanes.Outcome;
import io.clusterjar.internal.timeline.Recording;
import java.util.Optional;

/** Combines the timeline of a deployment with its recorded requests. */
public final class ClientEvents {
    private ClientEvents() {}

    /** Returns a snapshot of the timeline, with the requests and lost writes if requests are recorded. */
    public static Recording recordingOf(Deployment deployment) {
        Optional<Findings> findings = Findings.of(deployment); // first, so that the recording ends after them
        Recording recording = deployment.launcher().recorder().recording();
        return findings.map(found -> merge(recording, found)).orElse(recording);
    }

    private static Recording merge(Recording recording, Findings findings) {
        ClientLanes lanes = new ClientLanes(recording);
        for (ClientRequest request : findings.requests()) {
            boolean isError = !request.error().isEmpty();
            if (!isError && request.replied() && request.command().equals("AUTH")) {
                continue; // It precedes the client's name, so it would appear in another lane.
            }
            lanes.addRequest(
                    request.atNs(),
                    request.client(),
                    request.node(),
                    isError ? request.text() + " -> " + request.error() : request.text(),
                    !request.replied() ? Outcome.UNKNOWN : isError ? Outcome.REFUSED : Outcome.SUCCEEDED);
        }
        for (Loss loss : findings.lostWrites()) {
            ClientRequest write = loss.request();
            lanes.addLostWrite(write.atNs(), write.client(), write.node(), write.text(), loss.discardedNs());
        }
        return lanes.recording(findings.evictedRequests());
    }
}
