package io.clusterjar.runtime.strand;

import io.clusterjar.net.virtual.Lane;
import io.clusterjar.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The simulated threads of one virtual-time runtime. Exactly one thread runs at a time, so threads and nodes can share
 * state without locks, and a seed determines their order.
 *
 * <p>{@link #sleep}, {@link #await} and {@link Signal} also work on the runtime's thread, where they advance the clock.
 * Used only by the thread that has control.
 */
public final class Strands {
    /** The real time for which a thread may keep control while blocked, and while running. */
    record Patience(long waitingMs, long busyMs) {}

    private static final Patience PATIENCE = new Patience(10_000, 120_000);

    private final StrandWorld world;
    private final List<Strand> strands = new ArrayList<>();
    private final List<Question> questions = new ArrayList<>();
    private Patience patience = PATIENCE;
    private BiConsumer<String, Throwable> whenFailed = this::keepFailure;
    private @Nullable RuntimeException failure;
    private volatile @Nullable Strand running;

    /** A condition that a thread is waiting for. */
    private static final class Question {
        final Strand strand;
        final BooleanSupplier condition;
        boolean held;

        @Nullable
        Throwable failure;

        Question(Strand strand, BooleanSupplier condition) {
            this.strand = strand;
            this.condition = condition;
        }
    }

    public Strands(StrandWorld world) {
        this.world = world;
    }

    Lane lane() {
        return world.lane();
    }

    Patience patience() {
        return patience;
    }

    void patience(Patience limits) {
        patience = limits;
    }

    // ---- lifecycle

    /** Starts a simulated thread at the current instant, after the work that is already due. */
    public Strand start(String name, Strand.Body body) {
        world.requireOpen();
        Strand strand = new Strand(this, name, body);
        strands.add(strand);
        lane().hand(lane(), strand::run);
        return strand;
    }

    /** Returns the calling simulated thread, or null if the caller is not one. */
    public @Nullable Strand current() {
        Strand holder = running;
        return holder != null && holder.thread() == Thread.currentThread() ? holder : null;
    }

    /** Returns the unfinished threads in start order. */
    public List<Strand> alive() {
        return strands.stream().filter(strand -> !strand.isDone()).toList();
    }

    /**
     * Sets the listener for failures of threads and client callbacks. It is called on the runtime's thread between
     * events. Without a listener, the next advance throws {@link StrandFailedException}.
     */
    public void onFailure(BiConsumer<String, Throwable> listener) {
        whenFailed = listener;
    }

    void running(@Nullable Strand strand) {
        running = strand;
    }

    void ended(Strand strand, @Nullable Throwable thrown) {
        strands.remove(strand);
        if (thrown != null) {
            whenFailed.accept(strand.name(), thrown);
        }
    }

    /** Reports a failure that occurred outside any simulated thread. */
    public void failed(String who, Throwable thrown) {
        whenFailed.accept(who, thrown);
    }

    private void keepFailure(String who, Throwable thrown) {
        RuntimeException told =
                thrown instanceof StrandStuckException stuck ? stuck : new StrandFailedException(who, thrown);
        if (failure == null) {
            failure = told;
        } else {
            failure.addSuppressed(told);
        }
    }

    /** Returns true if there is a failure that no listener has received. */
    public boolean hasFailed() {
        return failure != null;
    }

    /** Throws and clears the pending failure, if any. */
    public void rethrowFailure() {
        RuntimeException thrown = failure;
        if (thrown != null) {
            failure = null;
            throw thrown;
        }
    }

    /** Returns the code locations of the other threads, by name. */
    Map<String, String> places(Strand but) {
        Map<String, String> places = new LinkedHashMap<>();
        for (Strand strand : strands) {
            if (strand != but && !strand.isDone()) {
                places.put(strand.name(), strand.place());
            }
        }
        return places;
    }

    /** Stops all threads by making their waits throw. Called on the runtime's thread. */
    public void endAll() {
        for (Strand strand : new ArrayList<>(strands)) {
            strand.end();
        }
        strands.clear();
        questions.clear();
        failure = null;
    }

    // ---- waiting

    /** Returns true on a simulated thread, and on the runtime's thread outside tasks, callbacks and conditions. */
    public boolean mayWait() {
        return current() != null || world.mayPass();
    }

    /** Sleeps in virtual time. */
    public void sleep(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must not be negative");
        }
        Strand strand = current();
        if (strand == null) {
            world.advance(duration.toNanos(), () -> false);
        } else {
            strand.park(untilNs(duration));
        }
    }

    /**
     * Waits in virtual time until {@code condition} holds. It is evaluated after each iteration. Returns false on
     * timeout.
     */
    public boolean await(BooleanSupplier condition, Duration max) {
        return await(condition, untilNs(max));
    }

    boolean await(BooleanSupplier condition, long untilNs) {
        Strand strand = current();
        if (strand != null) {
            return awaitOnStrand(strand, condition, untilNs);
        }
        return world.advance(untilNs - world.nowNs(), condition);
    }

    private boolean awaitOnStrand(Strand strand, BooleanSupplier condition, long untilNs) {
        if (condition.getAsBoolean()) {
            return true;
        }
        Question question = new Question(strand, condition);
        questions.add(question);
        try {
            strand.park(untilNs);
        } finally {
            questions.remove(question);
        }
        if (question.failure instanceof Error error) {
            throw error;
        }
        if (question.failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        return question.held || condition.getAsBoolean();
    }

    /** Re-evaluates the conditions that threads are waiting for. Called between iterations. */
    public void lookAgain() {
        for (int i = 0; i < questions.size(); i++) {
            Question question = questions.get(i);
            if (!question.held && question.failure == null) {
                try {
                    question.held = question.condition.getAsBoolean();
                } catch (RuntimeException | Error e) {
                    question.failure = e;
                }
                if (question.held || question.failure != null) {
                    question.strand.wake();
                }
            }
        }
    }

    long untilNs(Duration duration) {
        long untilNs = world.nowNs() + duration.toNanos();
        return untilNs < 0 ? Strand.NEVER : untilNs;
    }

    public Signal signal() {
        return new Signal(this);
    }
}
