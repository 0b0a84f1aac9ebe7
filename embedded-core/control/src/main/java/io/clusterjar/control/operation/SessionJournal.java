package io.clusterjar.control.operation;

import io.clusterjar.Journal;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The journal that a session has started. It remains readable after it is stopped, until a reset. Thread-safe. */
final class SessionJournal implements SessionState {
    private final Session session;
    private @Nullable Journal journal;
    private boolean recording;
    /** Numbers the variables in the actions' Java. */
    private int starts;

    private record Start(int number, boolean showInTimeline, boolean replaces) implements Operation {
        @Override
        public Forms render() {
            Code start = Code.of(showInTimeline ? "#.journal().showInTimeline()" : "#.journal()")
                    .assignTo(Journal.class, variable(number));
            return new Forms(
                    "Start the journal",
                    Json.cli("PUT", "/v1/journal", new JournalRoutes.StartJournal(showInTimeline ? true : null)),
                    replaces ? List.of(closing(number - 1), start) : List.of(start));
        }
    }

    private record Stop(int number) implements Operation {
        @Override
        public Forms render() {
            return new Forms("Stop the journal", Quoting.cli("api", "DELETE", "/v1/journal"), closing(number));
        }
    }

    private SessionJournal(Session session) {
        this.session = session;
    }

    static SessionJournal of(Session session) {
        return session.state(SessionJournal.class, SessionJournal::new);
    }

    /** Starts a new journal, which replaces an earlier one. */
    synchronized Action start(boolean showInTimeline) {
        Journal started = session.deployment().journal();
        boolean replaces = recording;
        close();
        journal = showInTimeline ? started.showInTimeline() : started;
        recording = true;
        return session.actions().add(new Start(++starts, showInTimeline, replaces));
    }

    synchronized Action stop() {
        if (!recording) {
            throw ApiException.conflict("The journal is not recording");
        }
        journal().close();
        recording = false;
        return session.actions().add(new Stop(starts));
    }

    private static Code.Variable variable(int number) {
        return new Code.Variable("journal" + number);
    }

    private static Code closing(int number) {
        return Code.of(
                "$",
                new Code.IfDeclared(
                        variable(number),
                        Code.of("$.close();", variable(number)),
                        Code.comment("Stops a journal that was started before these actions.")));
    }

    synchronized Journal journal() {
        if (journal == null) {
            throw ApiException.notFound("There is no journal; start one with PUT /v1/journal");
        }
        return journal;
    }

    synchronized boolean isRecording() {
        return recording;
    }

    @Override
    public void beforeReset() {
        close();
    }

    @Override
    public synchronized void close() {
        if (journal != null) {
            journal.close();
        }
        journal = null;
        recording = false;
    }
}
