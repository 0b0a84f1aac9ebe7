package io.clusterjar.internal.findings;

import io.clusterjar.LostWrite;
import io.clusterjar.engine.recording.RecordedRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * A lost write.
 *
 * @param key the first recorded key whose loss matters, or else the first key, or empty
 * @param keyHashes identify all keys of the command
 * @param fault the fault that was active at the acknowledgement, or empty
 * @param discardedNs relative to the start of the timeline
 * @param reason a clause that can follow "when"
 * @param explanation why Redis' guarantees do or do not permit the loss
 */
public record Loss(
        ClientRequest request,
        String key,
        List<Long> keyHashes,
        String fault,
        long discardedNs,
        LostWrite.Cause cause,
        String reason,
        boolean permitted,
        String explanation) {
    /** Returns the line that introduces a list of losses. */
    public static String heading(int count) {
        return switch (count) {
            case 0 -> "No acknowledged write was lost.";
            case 1 -> "1 acknowledged write was lost:";
            default -> count + " acknowledged writes were lost:";
        };
    }

    /** Returns the first key, and the further keys that are among the recorded arguments. */
    List<String> shownKeys() {
        Stream<String> further = request.args().stream()
                .filter(arg -> keyHashes.contains(RecordedRequest.hashOf(arg.getBytes(StandardCharsets.UTF_8))));
        return Stream.concat(Stream.of(request.key()), further).toList();
    }

    @Override
    public String toString() {
        return describe(key);
    }

    /** Returns two lines that show one of the command's keys, and the number of its other keys. */
    public String describe(String shown) {
        long more = keyHashes.stream().distinct().count() - 1;
        String others = more < 1 ? "" : " and " + more + (more == 1 ? " more key" : " more keys");
        String summary = request.command() + (shown.isEmpty() ? "" : " " + shown + others) + "  ";
        return summary + "from " + request.client() + ", acknowledged by " + request.node() + " at "
                + FindingText.time(request.atNs()) + (fault.isEmpty() ? "" : " during \"" + fault + "\"") + ";\n"
                + " ".repeat(summary.length()) + "discarded at " + FindingText.time(discardedNs) + " when " + reason
                + (permitted ? " (permitted: " : " (NOT permitted: ") + explanation + ")";
    }
}
