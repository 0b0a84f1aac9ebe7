package io.clusterjar.control.export;

import io.clusterjar.ClientView;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.Wait;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The actions of a session, interleaved with what the export needs besides them: the deployment's state before and
 * after each request, and the writes of the built-in writers. Thread-safe.
 */
public final class Recording implements SessionState {
    /** The number of entries that are kept. An action takes about three. A longer recording cannot be exported. */
    static final int MAX_ENTRIES = 3000;

    sealed interface Entry {}

    record Observed(Snapshot state) implements Entry {}

    /** An action. {@code interleaved} is true if it is a wait or advance during which other entries were made. */
    record Acted(Operation operation, boolean interleaved) implements Entry {}

    /** Writes of a built-in writer. Those that are not continuous are part of an action's Java. */
    record Wrote(WriteRun run, boolean continuous) implements Entry {}

    /**
     * A copy of the recording.
     *
     * @param setup statements for what the API had set up before the recording started
     */
    record Contents(Shape shape, StartState start, List<Code> setup, List<Entry> entries, boolean overflowed) {}

    private final Session session;
    private final List<Entry> entries = new ArrayList<>();

    /** The latest run of each continuous writer, unless an action has followed it. */
    private final Map<String, Wrote> openRuns = new HashMap<>();

    private final List<Code> setup = new ArrayList<>();
    private @Nullable Shape shape;
    private @Nullable StartState startState;
    private long lastActionId;
    private boolean overflowed;

    private Recording(Session session) {
        this.session = session;
    }

    /** Returns the recording of a session. */
    public static Recording of(Session session) {
        return session.state(Recording.class, Recording::new);
    }

    /** Appends the current state, and returns that entry. */
    synchronized Observed observe() {
        if (shape == null) {
            shape = Shape.of(session.topology());
        }
        Observed observed = new Observed(Snapshot.of(session));
        if (startState == null) {
            startState = new StartState(session.topology(), shape, observed.state());
        }
        add(entries.size(), observed);
        return observed;
    }

    /**
     * Adds the actions of a request that has ended. An action is logged at its end, but belongs before the entries that
     * were made meanwhile, because those may show its effects. Only waits and advances belong after them.
     *
     * @param before the state at the start of the request
     */
    synchronized void endRequest(Observed before) {
        int start = indexOf(before);
        List<Action> actions = session.actions().after(lastActionId);
        if (actions.isEmpty() && start >= 0) {
            entries.remove(start);
        }
        for (Action action : actions) {
            boolean passive = action.operation() instanceof Wait || action.operation() instanceof Advance;
            int index = entries.size();
            while (!passive && start >= 0 && index > start + 1 && !(entries.get(index - 1) instanceof Acted)) {
                index--;
            }
            add(index, new Acted(action.operation(), passive && start >= 0 && index > start + 1));
            lastActionId = action.id();
        }
        if (!actions.isEmpty() && !session.deployment().isClosed()) {
            openRuns.clear();
            observe();
        }
    }

    /** Appends the writes of the action that is about to be logged. */
    public synchronized void addBatch(List<WriteRun> runs) {
        runs.forEach(run -> add(entries.size(), new Wrote(run, false)));
    }

    /** Appends a write of a continuous writer. It extends the writer's latest run if it can. */
    public synchronized void addContinuous(WriteRun write) {
        if (overflowed) {
            return;
        }
        Wrote latest = openRuns.get(write.client().name());
        Wrote entry;
        if (latest != null && latest.run().isContinuedBy(write)) {
            entry = new Wrote(latest.run().plus(write), true);
            entries.set(indexOf(latest), entry);
        } else {
            observe();
            entry = new Wrote(write, true);
            add(entries.size(), entry);
        }
        openRuns.put(write.client().name(), entry);
    }

    @SuppressWarnings("ReferenceEquality") // two observations at a frozen clock are equal
    private int indexOf(Entry entry) {
        int index = entries.size() - 1;
        while (index >= 0 && entries.get(index) != entry) {
            index--;
        }
        return index;
    }

    private void add(int index, Entry entry) {
        overflowed |= entries.size() == MAX_ENTRIES;
        if (!overflowed) {
            entries.add(index, entry);
        }
    }

    /** Returns the recording up to now. The current state is its last entry. */
    synchronized Contents contents() {
        Observed now = observe();
        Contents contents = new Contents(
                Objects.requireNonNull(shape),
                Objects.requireNonNull(startState),
                List.copyOf(setup),
                List.copyOf(entries),
                overflowed);
        if (!overflowed) {
            entries.remove(indexOf(now)); // a download is not part of the recording
        }
        return contents;
    }

    /** Clears the action log and starts a new recording from the current state. */
    synchronized void restart() {
        session.actions().clear();
        afterReset();
    }

    @Override
    public synchronized void afterReset() {
        entries.clear();
        openRuns.clear();
        setup.clear();
        shape = null;
        startState = null;
        overflowed = false;
        for (ClientView view : session.clientViews()) {
            view.placedWith().ifPresent(node -> setup.add(Code.of("$.placeWith($);", view, node)));
        }
    }
}
