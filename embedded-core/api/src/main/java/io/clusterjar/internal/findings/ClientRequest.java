package io.clusterjar.internal.findings;

import io.clusterjar.RequestSource;
import io.clusterjar.engine.recording.RecordedRequest;
import java.util.List;

/**
 * A recorded request as printable text, which is truncated and redacted but not escaped for HTML.
 *
 * @param atNs the time of the reply, relative to the start of the timeline
 * @param command the upper-case name, such as {@code CONFIG SET}
 * @param key the first key, or empty
 * @param args the arguments after the command name
 * @param write true if the command changed data
 * @param replied true if the reply reached the client
 * @param error the error reply, or empty
 */
public record ClientRequest(
        long atNs,
        String client,
        String node,
        String command,
        String key,
        List<String> args,
        RequestSource source,
        boolean write,
        boolean replied,
        String error) {
    static ClientRequest of(RecordedRequest request, long startNs) {
        List<RecordedRequest.Arg> all = request.args();
        String command =
                FindingText.command(request.command().isEmpty() ? FindingText.of(all.getFirst()) : request.command());
        int first = Math.min(all.size(), request.command().indexOf('|') < 0 ? 1 : 2);
        RecordedRequest.Key key = request.key();
        return new ClientRequest(
                Math.max(0, request.atNs() - startNs),
                request.client(),
                request.node(),
                command,
                key == null || key.index() == 0 ? "" : FindingText.of(all.get(key.index())),
                all.subList(first, all.size()).stream().map(FindingText::of).toList(),
                RequestSource.valueOf(request.source().name()),
                request.position() != null,
                request.delivery() == RecordedRequest.Delivery.DELIVERED,
                FindingText.of(request.error(), request.error().length));
    }

    /** Returns the command and its first key. */
    public String summary() {
        return key.isEmpty() ? command : command + " " + key;
    }

    /** Returns the command and its recorded arguments. */
    public String text() {
        return args.isEmpty() ? command : command + " " + String.join(" ", args);
    }
}
