package io.clusterjar.control.operation;

import io.clusterjar.Journal;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.fault.Actions;
import io.clusterjar.control.fault.Expression;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import org.jspecify.annotations.Nullable;

/** The journal that a session has started. It remains readable after it is stopped, until a reset. Thread-safe. */
final class SessionJournal implements SessionState {
    private final Session session;
    private @Nullable Journal journal;
    private boolean recording;
    /** Numbers the variables in the actions' Java. */
    private int starts;

    private long startActionId;

    private SessionJournal(Session session) {
        this.session = session;
    }

    static SessionJournal of(Session session) {
        return session.state(SessionJournal.class, SessionJournal::new);
    }

    /** Starts a new journal, which replaces an earlier one. */
    synchronized Action start(boolean showInTimeline, String cli) {
        Expression<Journal> started = Expression.deployment(session).call(RedisDeployment::journal, "journal");
        String stopEarlier = recording ? stopRecording() + "\n" : "";
        journal = started.value();
        recording = true;
        starts++;
        if (showInTimeline) {
            started = started.call(Journal::showInTimeline, "showInTimeline");
        }
        Action action = Actions.add(
                session,
                "Start the journal",
                stopEarlier + "Journal journal" + starts + " = " + started.java() + ";",
                cli);
        startActionId = action.id();
        return action;
    }

    synchronized Action stop() {
        if (!recording) {
            throw ApiException.conflict("The journal is not recording");
        }
        return Actions.add(session, "Stop the journal", stopRecording(), Quoting.cli("api", "DELETE", "/v1/journal"));
    }

    /** Stops recording and returns the equivalent statement. */
    private String stopRecording() {
        journal().close();
        recording = false;
        return session.actions().contains(startActionId)
                ? "journal" + starts + ".close();"
                : "// Stops a journal that was started before these actions.";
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
