package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the rate of events with a token bucket per node and subject. It keeps the latest event over the limit and
 * delivers it with the next token, so that the last delivered event describes the current state. Not thread-safe.
 */
final class EventLimiter {
    static final int BURST = 10;
    static final long REFILL_NS = Duration.ofSeconds(30).toNanos();

    private record Subject(Optional<String> node, EdgeEvent.Type group) {}

    private final Map<Subject, Bucket> buckets = new LinkedHashMap<>();
    private final Consumer<EdgeEvent> output;

    EventLimiter(Consumer<EdgeEvent> output) {
        this.output = output;
    }

    void offer(EdgeEvent event, long nowNs) {
        Bucket bucket =
                buckets.computeIfAbsent(new Subject(event.node(), groupOf(event.type())), _ -> new Bucket(nowNs));
        bucket.suppressed += bucket.latest == null ? 0 : 1;
        bucket.latest = event;
        bucket.deliverIfDue(nowNs);
    }

    /** Delivers the kept events for which a token has become available. */
    void deliverDue(long nowNs) {
        buckets.values().forEach(bucket -> bucket.deliverIfDue(nowNs));
    }

    /** Delivers all kept events, regardless of the limit. */
    void deliverAll() {
        buckets.values().forEach(Bucket::deliver);
    }

    /** Returns one type for all types that describe the same state. */
    private static EdgeEvent.Type groupOf(EdgeEvent.Type type) {
        return switch (type) {
            case NODE_STARTED, NODE_STOPPED, RESTART_FAILED -> EdgeEvent.Type.NODE_STARTED;
            case ROLE_CHANGED, FAILOVER -> EdgeEvent.Type.ROLE_CHANGED;
            case LINK_UP, LINK_DOWN -> EdgeEvent.Type.LINK_UP;
            case DISK_FAILED, DISK_LOW, DISK_OK -> EdgeEvent.Type.DISK_OK;
            case CLUSTER_UP, CLUSTER_DOWN -> EdgeEvent.Type.CLUSTER_UP;
            case FILES_DAMAGED, CLUSTER_CHANGED, OUTBOX, BACKUP, CLOCK_STEPPED, HEALTH_CHANGED -> type;
        };
    }

    private final class Bucket {
        /** The time at which the bucket is full again. Each delivery postpones it by one refill period. */
        private long fullAtNs;

        private @Nullable EdgeEvent latest;
        private long suppressed;

        Bucket(long nowNs) {
            fullAtNs = nowNs;
        }

        void deliverIfDue(long nowNs) {
            long missingNs = Math.max(0, fullAtNs - nowNs);
            if (latest != null && missingNs <= (BURST - 1) * REFILL_NS) {
                fullAtNs = nowNs + missingNs + REFILL_NS;
                deliver();
            }
        }

        void deliver() {
            EdgeEvent event = latest;
            if (event == null) {
                return;
            }
            String note = suppressed == 0 ? "" : " (similar events suppressed: " + suppressed + ")";
            EdgeEvent delivered = new EdgeEvent(
                    event.time(), event.machine(), event.node(), event.type(), event.level(), event.message() + note);
            latest = null;
            suppressed = 0;
            output.accept(delivered);
        }
    }
}
