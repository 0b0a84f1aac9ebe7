package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.MachineStatus;
import io.clusterjar.edge.internal.monitor.OutboxCount;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.MachineRequests;
import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/** The wait for the outbox of a removed machine. */
final class LeftEvents {
    /** Twice the longest backoff of a delivery, whose retry also stops counting the events that have moved. */
    private static final long WAIT_MS = 10_000;

    private static final long POLL_MS = 50;
    /** A single failure can be a stale connection or a busy machine. */
    private static final int MAX_FAILURES = 3;

    private LeftEvents() {}

    /** Returns the {@link OutboxCount} of a machine, or nothing if it does not report one. */
    static OptionalLong ask(NodeAccess access, Address machine) {
        try {
            Reply reply = access.require(machine, "REPLCONF", MachineRequests.OPTION, MachineRequests.STATUS);
            List<String> status =
                    reply.elements().stream().map(Reply::readableText).toList();
            return OptionalLong.of(MachineStatus.parse(status).outboxEvents());
        } catch (IOException | RuntimeException unavailable) { // the removal has succeeded in any case
            return OptionalLong.empty();
        }
    }

    /** Waits until the outbox is empty, and returns its last {@link OutboxCount}. An interrupt ends the wait. */
    static long await(NodeAccess clock, Resizer.Result removal, Function<Address, OptionalLong> counts) {
        OptionalLong events = counts.apply(removal.machine());
        if (events.isEmpty()
                && removal.site().stream()
                        .allMatch(peer -> counts.apply(peer.address()).orElse(OutboxCount.NONE) == OutboxCount.NONE)) {
            return OutboxCount.NONE;
        }
        long endMs = clock.nowMs() + WAIT_MS;
        int failures = 0;
        try {
            while (clock.nowMs() < endMs && (events.isPresent() ? events.getAsLong() > 0 : ++failures < MAX_FAILURES)) {
                clock.sleep(POLL_MS);
                events = counts.apply(removal.machine());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return events.orElse(OutboxCount.UNREADABLE);
    }
}
