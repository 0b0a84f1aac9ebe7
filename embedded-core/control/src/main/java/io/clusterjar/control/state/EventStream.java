package io.clusterjar.control.state;

import io.clusterjar.Timeline;
import io.clusterjar.TimelineBatch;
import io.clusterjar.TimelineEvent;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Reply;
import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Writes the timeline's events to one reader. It polls the timeline with its own cursor, so the nodes do not know of
 * the reader, and nothing is queued for it. A reader that falls behind the timeline's buffers gets a gap event.
 */
final class EventStream implements Reply.EventWriter {
    /** The number of events that are copied while the timeline is locked. */
    static final int BATCH_EVENTS = 256;

    private static final long POLL_MS = 50;

    /** The number of idle polls after which a comment is sent, which detects a reader that has disconnected. */
    private static final int POLLS_PER_HEARTBEAT = 40;

    private final Session session;
    private final Timeline timeline;
    private final boolean follow;
    private long cursor;

    EventStream(Session session, long cursor, boolean follow) {
        this.session = session;
        this.timeline = session.deployment().timeline();
        this.cursor = cursor;
        this.follow = follow;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException, InterruptedException {
        for (int idlePolls = 0; ; idlePolls++) {
            boolean last = !follow || session.isClosed() || session.deployment().isClosed();
            if (writeBacklog(out)) {
                idlePolls = 0;
            } else if (idlePolls % POLLS_PER_HEARTBEAT == 0) {
                write(out, ":\n\n");
            }
            if (last) {
                return;
            }
            // Polling on the request thread means that nodes never notify, or wait for, a reader.
            Thread.sleep(POLL_MS);
        }
    }

    /** Writes the events that exist now, and returns false if there are none. */
    private boolean writeBacklog(OutputStream out) throws IOException {
        long end = timeline.cursor();
        boolean found = cursor < end;
        while (cursor < end) {
            TimelineBatch batch = timeline.eventsAfter(cursor, BATCH_EVENTS);
            List<TimelineEvent> events = batch.events();
            StringBuilder text = new StringBuilder();
            if (batch.missed() > 0) {
                Duration time =
                        events.isEmpty() ? timeline.now() : events.getFirst().time();
                append(text, Event.gap(cursor, time.toMillis(), batch.missed()));
            }
            events.forEach(event -> append(text, Event.of(event)));
            write(out, text.toString());
            cursor = batch.cursor();
        }
        return found;
    }

    private static void append(StringBuilder text, Event event) {
        text.append("id: ")
                .append(event.cursor())
                .append("\ndata: ")
                .append(Json.write(event))
                .append("\n\n");
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
