package io.clusterjar.runtime.virtualnet;

/**
 * Receives fault and traffic events. On healthy links only cluster bus packets are reported, so client and replication
 * traffic has no overhead. Called on any loop: implementations must be fast and thread-safe.
 */
public interface NetworkObserver {
    void onFault(InjectedFault fault, Links links);

    void onFaultEnded(InjectedFault fault);

    /**
     * Called when one or more complete bus packets are delivered.
     *
     * @param bytes must not be retained or modified
     * @param sentNs base time at which the packets were sent
     */
    void onPackets(LinkId link, byte[] bytes, int lengthBytes, long sentNs);

    /**
     * Called when a fault holds or drops a segment.
     *
     * @param bytes must not be retained or modified
     * @param lengthBytes 0 for a segment that opens or closes a stream
     */
    void onBlocked(InjectedFault fault, LinkId link, byte[] bytes, int lengthBytes);
}
