package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.ErrorTally;
import io.clusterjar.engine.util.Bytes;

/**
 * The error replies with the same code, command and node. Times are relative to the start of the timeline.
 *
 * @param error the first reply
 * @param command empty, like {@code node}, in the group of the errors that exceed the limit on groups
 * @param client the first client that received one
 */
public record ErrorGroup(
        String error, String command, String client, String node, long count, long firstNs, long lastNs) {
    static ErrorGroup of(ErrorTally.Group group, long startNs) {
        byte[] command = Bytes.latin1(group.command());
        return new ErrorGroup(
                FindingText.of(group.error(), group.error().length),
                FindingText.command(FindingText.of(command, command.length)),
                group.client(),
                group.node(),
                group.count(),
                Math.max(0, group.firstNs() - startNs),
                Math.max(0, group.lastNs() - startNs));
    }

    @Override
    public String toString() {
        String first = FindingText.time(firstNs);
        String last = FindingText.time(lastNs);
        String times = first.equals(last) ? " at " + first : " from " + first + " to " + last;
        return count + " x " + (node.isEmpty() ? "requests" : command + " on " + node) + times + ": " + error;
    }
}
