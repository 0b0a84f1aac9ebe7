package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.ReplyKind;
import io.clusterjar.RequestPattern;
import io.clusterjar.RequestSource;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.ActionResult;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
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

    enum Access {
        READS,
        WRITES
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
                        .query("access", Access.class, "Commands that only read keys, or that may write.")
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
        RequestPattern pattern = pattern(request);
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

    private static RequestPattern pattern(Request request) {
        Session session = request.session();
        RequestPattern pattern = request.query("access", Access.class)
                .map(access -> access == Access.READS ? RequestPattern.reads() : RequestPattern.writes())
                .orElse(RequestPattern.anyRequest());
        pattern = narrow(request, pattern, "commands", (_, text) -> {
            if (request.query("access", Access.class).isPresent()) {
                throw ApiException.invalid("access", "access cannot be combined with `commands`");
            }
            String[] names = text.split(",", -1);
            return RequestPattern.command(names[0], Arrays.copyOfRange(names, 1, names.length));
        });
        pattern = narrow(request, pattern, "key", RequestPattern::key);
        pattern = narrow(request, pattern, "argument", RequestPattern::with);
        pattern = narrow(request, pattern, "clientName", RequestPattern::fromClient);
        pattern = narrow(request, pattern, "client", (all, name) -> all.from(session.client("client", name)));
        return narrow(
                request,
                pattern,
                "nodes",
                (all, names) -> all.on(Stream.of(names.split(",", -1))
                        .map(name -> session.node("nodes", name))
                        .toArray(ClusterNode[]::new)));
    }

    private static RequestPattern narrow(
            Request request,
            RequestPattern pattern,
            String name,
            BiFunction<RequestPattern, String, RequestPattern> filter) {
        return request.query(name, String.class)
                .map(text -> Fields.attribute(name, () -> filter.apply(pattern, Fields.text(name, text))))
                .orElse(pattern);
    }
}
