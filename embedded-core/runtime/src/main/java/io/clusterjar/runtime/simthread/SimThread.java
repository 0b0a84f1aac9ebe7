package io.clusterjar.runtime.simthread;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A simulated thread: a real thread that runs only while it has control, and gives up control whenever it waits. Either
 * the runtime's thread or one simulated thread runs at any time. The agent extends this class for the threads of an
 * application.
 */
public abstract class SimThread {
    /** The deadline of a wait without a timeout. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final List<String> LIBRARY_PREFIXES = List.of(
            "java.",
            "jdk.",
            "io.clusterjar.internal.",
            "io.clusterjar.simulation.SeedRun",
            "io.clusterjar.simulation.client.");
    private static final List<String> INTERNAL_CLASSES = List.of(
            SimThread.class.getName(), PlainThread.class.getName(), SimThreads.class.getName(), Signal.class.getName());

    /** The code of a simulated thread. An exception becomes the thread's failure. */
    @FunctionalInterface
    public interface Body {
        void run() throws Exception;
    }

    private final SimThreads threads;

    protected SimThread(SimThreads threads) {
        this.threads = threads;
    }

    public abstract String name();

    public abstract boolean isDone();

    /** Returns the exception that ended the body, if any. */
    public abstract Optional<Throwable> failure();

    /** Returns the real thread. */
    public abstract Thread thread();

    /** Gives up control until {@link #wake} is called or base time reaches {@code untilNs}. Called on this thread. */
    protected abstract void park(long untilNs);

    /** Ends the current wait, if any. Called by the thread that has control. */
    public abstract void wake();

    /** Starts a thread of the same kind on behalf of this one. Returns null if an ordinary simulated thread will do. */
    protected @Nullable SimThread startSibling(String name, Body body) {
        return null;
    }

    /** Waits in virtual time for the thread to finish. Returns false on timeout. */
    public final boolean join(Duration max) {
        return threads.await(this::isDone, max);
    }

    /** Returns the topmost stack frame of user code. */
    public String location() {
        for (StackTraceElement frame : thread().getStackTrace()) {
            String type = frame.getClassName();
            if (LIBRARY_PREFIXES.stream().noneMatch(type::startsWith) && !INTERNAL_CLASSES.contains(type)) {
                return text(frame);
            }
        }
        return "its entry point";
    }

    /** Returns the stack for a report, one frame after each line break, or nothing if {@link #location} suffices. */
    public String reportedStack() {
        return "";
    }

    /** Formats a stack frame without its class loader and module. */
    public static String text(StackTraceElement frame) {
        return frame.getClassName()
                + '.'
                + frame.getMethodName()
                + '('
                + frame.getFileName()
                + ':'
                + frame.getLineNumber()
                + ')';
    }
}
