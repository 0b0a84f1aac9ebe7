package io.clusterjar.internal.timeline;

import org.jspecify.annotations.Nullable;

/**
 * A recorded event. {@link EventKind} defines the meaning of {@code a}, {@code b}, {@code c} and {@code text}.
 *
 * @param number the sequence number, from 0
 * @param atNs the time since the start of the recording
 * @param lane the subject; null for the whole deployment
 * @param other the second party, or null
 */
public record RecordedEvent(
        long number,
        long atNs,
        EventKind kind,
        @Nullable TimelineLane lane,
        @Nullable TimelineLane other,
        long a,
        long b,
        long c,
        String text) {
    /** Returns the number at {@code index} in {@link EventKind#numbers()}. */
    public long value(int index) {
        return switch (index) {
            case 0 -> a;
            case 1 -> b;
            case 2 -> c;
            default -> throw new IllegalArgumentException("index=" + index + " must be from 0 to 2");
        };
    }

    /** Returns this operation, marked as successful but lost. Only a snapshot can know that. */
    RecordedEvent asLostOperation() {
        return new RecordedEvent(number, atNs, kind, lane, other, a, b, 1, text);
    }

    boolean isLostOperation() {
        return kind == EventKind.OPERATION && c == 1;
    }

    public String laneName() {
        return lane == null ? "" : lane.name();
    }

    public String otherName() {
        return other == null ? "" : other.name();
    }
}
