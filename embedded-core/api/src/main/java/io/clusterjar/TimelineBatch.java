package io.clusterjar;

import io.clusterjar.internal.timeline.EventBatch;
import java.util.List;

/**
 * The events of a timeline after a cursor. Immutable.
 *
 * @see Timeline#eventsAfter
 * @since 0.1.0
 */
public final class TimelineBatch {
    private final EventBatch batch;
    private final List<TimelineEvent> events;

    TimelineBatch(EventBatch batch) {
        this.batch = batch;
        this.events = batch.items().stream().map(TimelineEvent::new).toList();
    }

    /** Returns the events, oldest first. The list is empty if there is no new event. */
    public List<TimelineEvent> events() {
        return events;
    }

    /** Returns the cursor for the next call. */
    public long cursor() {
        return batch.cursor();
    }

    /** Returns the number of events that belong in this batch, but were evicted from the timeline's full buffers. */
    public long missed() {
        return batch.missed();
    }

    /**
     * Returns true if the timeline has been cleared since the given cursor, as by {@link RedisDeployment#reset}. The
     * batch then starts at the new time zero, and unread events from before are neither listed nor counted.
     */
    public boolean wasCleared() {
        return batch.cleared();
    }

    @Override
    public String toString() {
        return events.size() + " events up to cursor " + cursor() + ", " + missed() + " missed";
    }
}
