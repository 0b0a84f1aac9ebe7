package io.clusterjar.internal.findings;

/**
 * A non-idempotent command that ran twice.
 *
 * @param first the execution whose reply did not reach the client
 */
public record Duplicate(ClientRequest first, ClientRequest retry) {
    @Override
    public String toString() {
        return first.summary() + "  from " + first.client() + ", executed by " + first.node() + " at "
                + FindingText.time(first.atNs()) + " (reply lost) and again by " + retry.node() + " at "
                + FindingText.time(retry.atNs());
    }
}
