package io.clusterjar.engine.site.election;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values that distinguish two running nodes with one ID.
 *
 * @param runId differs between two starts
 * @param home the address at which the node's directory belongs, or null if that is unknown
 * @param twin the address of the node that keeps this one from taking part, or null
 */
public record Presence(
        String id,
        String runId,
        State state,
        @Nullable String home,
        @Nullable String twin) {
    /** The command that returns a presence, also while the node is loading. */
    public static final List<String> REQUEST = List.of("REPLCONF", Admission.OPTION, "GET");

    private static final int FIELDS = 5;

    /** Only an admitted node takes part in its site. */
    public enum State {
        WAITING,
        ADMITTED,
        /** The twin is the original. */
        COPY,
        /** Either node can be the original. */
        CONTESTED
    }

    List<String> encode() {
        return List.of(id, runId, state.name(), Objects.toString(home, ""), Objects.toString(twin, ""));
    }

    /** Parses a reply, to which later versions may append, or throws an {@link IllegalArgumentException}. */
    public static Presence parse(List<String> fields) {
        if (fields.size() < FIELDS) {
            throw new IllegalArgumentException("presence=" + fields + " needs " + FIELDS + " fields");
        }
        return new Presence(
                fields.get(0),
                fields.get(1),
                State.valueOf(fields.get(2)),
                orNull(fields.get(3)),
                orNull(fields.get(4)));
    }

    private static @Nullable String orNull(String field) {
        return field.isEmpty() ? null : field;
    }
}
