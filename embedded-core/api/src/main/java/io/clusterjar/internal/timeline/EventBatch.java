package io.clusterjar.internal.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * The events after a cursor. An event's cursor is its number plus one, plus the cursor at which the recorder was last
 * cleared.
 *
 * @param cursor the cursor for the next read
 * @param missed the number of evicted events between the two cursors, since the last clearing
 * @param cleared true if the recorder has been cleared since the given cursor
 */
public record EventBatch(List<Item> items, long cursor, long missed, boolean cleared) {
    /**
     * An event with its cursor.
     *
     * @param faultId the registry's ID of the fault that the event refers to, or 0
     */
    public record Item(long cursor, RecordedEvent event, long faultId) {
        public String text() {
            return EventFormatter.describe(event);
        }

        /** Returns the fields that the event has in JSON Lines, and the fault's ID. */
        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            EventKind kind = event.kind();
            for (int i = 0; i < kind.numbers().size(); i++) {
                fields.put(kind.numbers().get(i), event.value(i));
            }
            if (!kind.textField().isEmpty()) {
                fields.put(kind.textField(), event.text());
            }
            if (faultId != 0) {
                fields.put("faultId", faultId);
            }
            return fields;
        }
    }

    /**
     * Merges the rings.
     *
     * @param base the cursor at which the recorder was last cleared
     * @param end the cursor of the latest event
     * @param faultIds maps the number of a network fault to its ID, or to 0
     */
    static EventBatch read(
            List<EventRing> rings, long base, long end, long after, int limit, LongUnaryOperator faultIds) {
        if (after < 0 || after > end) {
            throw new IllegalArgumentException("cursor=" + after + " is not within 0 to " + end);
        }
        long start = Math.max(after, base);
        List<RecordedEvent> events = new ArrayList<>();
        rings.forEach(ring -> ring.copyFrom(start - base, limit, events));
        List<Item> items = events.stream()
                .sorted(Comparator.comparingLong(RecordedEvent::number))
                .limit(limit)
                .map(event -> new Item(
                        base + event.number() + 1, event, refersToFault(event) ? faultIds.applyAsLong(event.a()) : 0))
                .toList();
        long next = items.size() == limit ? items.get(limit - 1).cursor : end;
        return new EventBatch(items, next, next - start - items.size(), after < base);
    }

    private static boolean refersToFault(RecordedEvent event) {
        return event.kind().group() == EventKind.Group.FAULT || event.kind() == EventKind.DROP;
    }
}
