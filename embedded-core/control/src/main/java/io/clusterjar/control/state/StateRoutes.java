package io.clusterjar.control.state;

import io.clusterjar.Timeline;
import io.clusterjar.control.http.Reply;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.ApiException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Routes for topology, events, the timeline and lost writes. None of them sends a request to an embedded node. */
public final class StateRoutes {
    private static final int MIN_WIDTH = 40;
    private static final int MAX_WIDTH = 1000;
    private static final int DEFAULT_LOST_WRITES = 1000;
    private static final int MAX_LOST_WRITES = 100_000;
    private static final String LAST_EVENT_ID = "Last-Event-ID";

    private enum TimelineFormat {
        JSONL("application/x-ndjson"),
        HTML("text/html"),
        TEXT("text/plain");

        private final String mediaType;

        TimelineFormat(String mediaType) {
            this.mediaType = mediaType;
        }
    }

    private StateRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of(
                Route.get("/v1/topology", "Returns the nodes with their roles and slots")
                        .json(Topology.class, request -> new TopologyReader(request.session()).read()),
                Route.get("/v1/state", "Returns the topology, faults, clients and links at one moment")
                        .json(State.class, request -> State.of(request.session())),
                Route.get("/v1/keys/owner", "Returns the master and the replicas of a key")
                        .requiredQuery(
                                "key",
                                String.class,
                                "The key, or a master name if the sentinels monitor several masters.")
                        .json(
                                KeyOwner.class,
                                request -> KeyOwner.of(
                                        request.session().topology(), request.requiredQuery("key", String.class))),
                Route.get("/v1/events", "Streams the events of the timeline")
                        .query(
                                "cursor",
                                Long.class,
                                "Starts after this cursor; by default at the oldest event. Last-Event-ID overrides it.")
                        .query("follow", Boolean.class, "False ends the stream after the existing events.")
                        .events(Event.class, StateRoutes::events),
                Route.get("/v1/timeline", "Returns the whole timeline")
                        .query("format", TimelineFormat.class, "The format. The default is jsonl.")
                        .query("width", Integer.class, "The columns of the text format: 40 to 1000, by default 120.")
                        .text(
                                Arrays.stream(TimelineFormat.values())
                                        .map(format -> format.mediaType)
                                        .toList(),
                                StateRoutes::timeline),
                Route.get("/v1/lost-writes", "Returns the acknowledged writes that were discarded")
                        .query("limit", Integer.class, "The number of writes to list: 0 to 100000, by default 1000.")
                        .json(LostWriteList.class, StateRoutes::lostWrites));
    }

    private static EventStream events(Request request) {
        Optional<String> header = request.header(LAST_EVENT_ID);
        long cursor = header.map(StateRoutes::parseEventId)
                .or(() -> request.query("cursor", Long.class))
                .orElse(0L);
        long latest = request.session().deployment().timeline().cursor();
        requireWithin(header.isPresent() ? LAST_EVENT_ID : "cursor", cursor, 0, latest);
        return new EventStream(
                request.session(),
                cursor,
                request.query("follow", Boolean.class).orElse(true));
    }

    private static long parseEventId(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException _) {
            throw ApiException.invalid(
                    LAST_EVENT_ID, LAST_EVENT_ID + "=" + ApiException.quote(text) + " is not an integer");
        }
    }

    private static Reply.Text timeline(Request request) {
        TimelineFormat format = request.query("format", TimelineFormat.class).orElse(TimelineFormat.JSONL);
        Optional<Integer> width = request.query("width", Integer.class);
        if (width.isPresent() && format != TimelineFormat.TEXT) {
            throw ApiException.invalid("width", "width=" + width.get() + " requires `format=text`");
        }
        int columns = width.orElse(Timeline.DEFAULT_WIDTH);
        requireWithin("width", columns, MIN_WIDTH, MAX_WIDTH);
        Timeline timeline = request.session().deployment().timeline();
        return switch (format) {
            case JSONL -> new Reply.Text(format.mediaType, timeline.jsonLines());
            case HTML -> new Reply.Text(format.mediaType, timeline.html(), "timeline.html");
            case TEXT -> new Reply.Text(format.mediaType, timeline.ascii(columns));
        };
    }

    private static LostWriteList lostWrites(Request request) {
        int limit = request.query("limit", Integer.class).orElse(DEFAULT_LOST_WRITES);
        requireWithin("limit", limit, 0, MAX_LOST_WRITES);
        return LostWriteList.of(request.session().deployment().lostWrites(), limit);
    }

    private static void requireWithin(String field, long value, long min, long max) {
        if (value < min || value > max) {
            throw ApiException.invalid(field, field + "=" + value + " is not within " + min + " to " + max);
        }
    }
}
