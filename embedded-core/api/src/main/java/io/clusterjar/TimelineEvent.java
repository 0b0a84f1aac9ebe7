package io.clusterjar;

import io.clusterjar.internal.timeline.EventBatch;
import io.clusterjar.internal.timeline.TimelineLane;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * An event of a {@link Timeline}. {@link Timeline#jsonLines} lists the kinds and their fields. Immutable.
 *
 * @see Timeline#eventsAfter
 * @since 0.1.0
 */
public final class TimelineEvent {
    private final EventBatch.Item item;

    TimelineEvent(EventBatch.Item item) {
        this.item = item;
    }

    /** Returns the cursor from which {@link Timeline#eventsAfter} continues after this event. */
    public long cursor() {
        return item.cursor();
    }

    /** Returns the cluster time since the start of the timeline. */
    public Duration time() {
        return Duration.ofNanos(item.event().atNs());
    }

    /** Returns the kind, such as {@code elected} or {@code fault-begun}. Later versions can add kinds. */
    public String kind() {
        return item.event().kind().label();
    }

    /** Returns the node or client where the event occurred, or empty if it concerns the whole deployment. */
    public Optional<String> lane() {
        return Optional.ofNullable(item.event().lane()).map(TimelineLane::name);
    }

    /** Returns the second node or client involved, if any. */
    public Optional<String> other() {
        return Optional.ofNullable(item.event().other()).map(TimelineLane::name);
    }

    /** Returns a description without the lane, such as {@code votes for node-4, epoch 7}. Its wording can change. */
    public String text() {
        return item.text();
    }

    /**
     * Returns the fields of this kind of event. Each value is a {@code Long} or a {@code String}. The field {@code fault}
     * numbers only network faults; an event that has it also has {@code faultId}, the {@link ActiveFault#id}, unless the
     * network fault is a side effect, as of a power loss.
     */
    public Map<String, Object> fields() {
        return Collections.unmodifiableMap(item.fields());
    }

    @Override
    public String toString() {
        return time().toMillis() + "ms " + lane().map(lane -> lane + ": ").orElse("") + text();
    }
}
