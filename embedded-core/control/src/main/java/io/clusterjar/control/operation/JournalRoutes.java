package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.ReplyKind;
import io.clusterjar.RequestPattern;
import io.clusterjar.RequestSource;
import io.clusterjar.control.fault.Fields;
import io.clusterjar.control.fault.RequestMatch;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.ActionResult;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Routes that start, read and stop the journal of client requests. */
final class JournalRoutes {
    static final int DEFAULT_LIMIT = 100;
    static final int MAX_LIMIT = 10_000;

    enum Selection {
        COMPLETED,
        WAITING,
        CALLS
    }

    record StartJournal(
            @JsonPropertyDescription("Also adds each request to the timeline.") @Nullable
            Boolean showInTimeline) {}

    record JournalPage(
            @JsonPropertyDescription("False once the journal has been stopped.")
            boolean recording,

            @JsonPropertyDescription("The number of matching entries, regardless of the limit.")
            int count,

            @JsonPropertyDescription("The entries that were dropped because the journal was full.")
            long dropped,

            @JsonPropertyDescription("The most recent matching entries, oldest first.")
            List<JournalItem> entries) {}

    record JournalItem(
            @JsonPropertyDescription("The cluster's wall-clock time at the arrival.")
            Instant time,

            @JsonPropertyDescription("The cluster time until the reply, or waited so far.")
            long tookMs,

            @JsonPropertyDescription("The node that received the request.")
            String node,

            @JsonPropertyDescription("The connection's CLIENT ID.")
            long connectionId,

            @JsonPropertyDescription("The name set by CLIENT SETNAME, or an empty string.")
            String clientName,

            @JsonPropertyDescription("The origin of the command.")
            RequestSource source,

            @JsonPropertyDescription("The upper-case command name with any subcommand.")
            String command,

            @JsonPropertyDescription("The command and its arguments, truncated and without secrets.")
            List<String> arguments,

            @JsonPropertyDescription("The keys of the command.")
            List<String> keys,

            @JsonPropertyDescription("The RESP type of the reply.")
            ReplyKind replyKind,

            @JsonPropertyDescription("The reply as text, truncated.")
            String reply) {

        static JournalItem of(JournalEntry entry) {
            return new JournalItem(
                    entry.time(),
                    entry.took().toMillis(),
                    entry.node().name(),
                    entry.connectionId(),
                    entry.clientName(),
                    entry.source(),
                    entry.command(),
                    entry.arguments(),
                    entry.keys(),
                    entry.replyKind(),
                    entry.reply());
        }
    }

    private JournalRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.put("/v1/journal", "Starts a new journal of client requests")
                        .json(StartJournal.class, ActionResult.class, JournalRoutes::start),
                Route.get("/v1/journal", "Returns the recorded requests")
                        .query("commands", String.class, "Command names, separated by commas.")
                        .query("access", RequestMatch.Access.class, "Commands that only read keys, or that may write.")
                        .query("key", String.class, "A glob that one of the keys matches.")
                        .query("argument", String.class, "A glob that one of the arguments matches, ignoring case.")
                        .query("nodes", String.class, "The receiving nodes, separated by commas.")
                        .query("client", String.class, "The client view through which the request was sent.")
                        .query("clientName", String.class, "The name set by CLIENT SETNAME.")
                        .query(
                                "select",
                                Selection.class,
                                "Completed requests (default), waiting ones, or the calls of scripts and EXEC.")
                        .query("limit", Integer.class, "The number of entries, 0 to 10000. Default: 100.")
                        .json(JournalPage.class, JournalRoutes::read),
                Route.delete("/v1/journal", "Stops the journal, which remains readable")
                        .json(
                                ActionResult.class,
                                request -> new ActionResult(
                                        SessionJournal.of(request.session()).stop())));
    }

    private static ActionResult start(Request request, StartJournal body) {
        return new ActionResult(SessionJournal.of(request.session()).start(Fields.isTrue(body.showInTimeline())));
    }

    private static JournalPage read(Request request) {
        int limit = (int)
                Fields.between("limit", request.query("limit", Integer.class).orElse(DEFAULT_LIMIT), 0, MAX_LIMIT);
        RequestPattern pattern = match(request).toPattern(request.session(), "").value();
        SessionJournal state = SessionJournal.of(request.session());
        Journal journal = state.journal();
        List<JournalEntry> found = Fields.attribute("commands", () -> switch (request.query("select", Selection.class)
                .orElse(Selection.COMPLETED)) {
            case COMPLETED -> journal.requests(pattern);
            case WAITING -> pattern.among(journal.waiting());
            case CALLS -> journal.calls(pattern);
        });
        List<JournalItem> latest = found.stream()
                .skip(Math.max(0, found.size() - limit))
                .map(JournalItem::of)
                .toList();
        return new JournalPage(state.isRecording(), found.size(), journal.droppedCount(), latest);
    }

    private static RequestMatch match(Request request) {
        return new RequestMatch(
                list(request, "commands"),
                request.query("access", RequestMatch.Access.class).orElse(null),
                request.query("key", String.class).orElse(null),
                request.query("argument", String.class).orElse(null),
                list(request, "nodes"),
                request.query("client", String.class).orElse(null),
                request.query("clientName", String.class).orElse(null),
                null,
                null);
    }

    private static @Nullable List<String> list(Request request, String name) {
        return request.query(name, String.class)
                .map(text -> List.of(text.split(",", -1)))
                .orElse(null);
    }
}
