package io.clusterjar.control.export;

import io.clusterjar.ClientView;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The actions of a session, interleaved with what the export needs besides them: the deployment's state before and after
 * each request, and the writes of the built-in writers. Thread-safe.
 */
public final class Recording implements SessionState {
    /** The number of entries that are kept. A longer recording cannot be exported. */
    static final int MAX_ENTRIES = 3000;

    sealed interface Entry {}

    /** The state at one moment. {@code afterRequest} is true if a request has just ended. */
    record Observed(Snapshot state, boolean afterRequest) implements Entry {}

    record Acted(Action action) implements Entry {}

    /** Writes of a built-in writer. Those that are not continuous belong to the next action. */
    record Wrote(WriteRun run, boolean continuous) implements Entry {}

    /**
     * A copy of the recording.
     *
     * @param setup statements for what the API had set up before the recording started
     */
    record Contents(Shape shape, List<String> setup, List<Entry> entries, boolean overflowed) {}

    private final Session session;
    private final List<Entry> entries = new ArrayList<>();

    /** The index of each continuous writer's latest run, unless an action has followed it. */
    private final Map<String, Integer> openRuns = new HashMap<>();

    private final List<String> setup = new ArrayList<>();
    private @Nullable Shape shape;
    private long lastActionId;
    private boolean overflowed;

    private Recording(Session session) {
        this.session = session;
    }

    /** Returns the recording of a session. */
    public static Recording of(Session session) {
        return session.state(Recording.class, Recording::new);
    }

    /** Observes the state before a request. Refused requests leave at most one entry, however many there are. */
    synchronized void begin() {
        int last = entries.size() - 1;
        if (last > 0 && !overflowed && entries.get(last) instanceof Observed observed && !observed.afterRequest()) {
            entries.remove(last);
        }
        observe(false);
    }

    /** Appends the actions since the last call, and the current state. */
    synchronized void observe(boolean afterRequest) {
        if (shape == null) {
            shape = Shape.of(session.deployment());
        }
        for (Action action : session.actions().after(lastActionId)) {
            add(new Acted(action));
            lastActionId = action.id();
            openRuns.clear();
        }
        if (!overflowed) {
            add(new Observed(Snapshot.of(session), afterRequest));
        }
    }

    /** Appends the writes of the action that is about to be logged. */
    public synchronized void addBatch(List<WriteRun> runs) {
        runs.forEach(run -> add(new Wrote(run, false)));
    }

    /** Appends a write of a continuous writer. It extends the writer's latest run if it can. */
    public synchronized void addContinuous(WriteRun write) {
        Integer index = openRuns.get(write.client().name());
        if (index != null
                && entries.get(index) instanceof Wrote latest
                && latest.run().isContinuedBy(write)) {
            entries.set(index, new Wrote(latest.run().plus(write), true));
            return;
        }
        observe(false);
        if (add(new Wrote(write, true))) {
            openRuns.put(write.client().name(), entries.size() - 1);
        }
    }

    private boolean add(Entry entry) {
        overflowed |= entries.size() == MAX_ENTRIES;
        return !overflowed && entries.add(entry);
    }

    /** Returns the recording up to now. The current state is its last entry. */
    synchronized Contents contents() {
        observe(false);
        Contents contents =
                new Contents(Objects.requireNonNull(shape), List.copyOf(setup), List.copyOf(entries), overflowed);
        if (!overflowed) {
            entries.remove(entries.size() - 1); // a download is not part of the recording
        }
        return contents;
    }

    /** Clears the action log and starts a new recording from the current state. */
    synchronized void restart() {
        session.actions().clear();
        afterReset();
        for (ClientView view : session.clientViews()) {
            view.placedWith()
                    .ifPresent(node -> setup.add(session.java(view) + ".placeWith(" + session.java(node) + ");"));
        }
    }

    @Override
    public synchronized void afterReset() {
        entries.clear();
        openRuns.clear();
        setup.clear();
        shape = null;
        overflowed = false;
    }
}
