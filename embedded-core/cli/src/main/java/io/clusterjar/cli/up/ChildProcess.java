package io.clusterjar.cli.up;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process that {@code up} started. Closing it ends the process and its descendants, unless it has exited. */
final class ChildProcess implements AutoCloseable {
    // These waits take at most 20 of the 30 seconds that ShutdownGuard allows. The deployment needs the rest to stop.
    private static final Duration SIGNAL_WAIT = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final Duration KILL_WAIT = Duration.ofSeconds(5);

    private static final long POLL_MS = 20;

    private final Process process;

    private ChildProcess(Process process) {
        this.process = process;
    }

    static ChildProcess start(ProcessBuilder builder) {
        try {
            return new ChildProcess(builder.start());
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    Process process() {
        return process;
    }

    /** Returns the exit code of the closed process, or 1 if it has survived being killed. */
    int exitCode() {
        return process.isAlive() ? 1 : process.exitValue();
    }

    @Override
    public void close() {
        end(Duration.ZERO, GRACE);
    }

    /**
     * Ends the process after this JVM has received a signal. A terminal sends Ctrl-C to the process too, so it first
     * gets time to exit by itself: a second signal would abort its clean-up.
     */
    void endAfterSignal() {
        end(SIGNAL_WAIT, GRACE);
    }

    /** Waits for an exit, then asks the processes to terminate, and kills those that are left after the grace period. */
    void end(Duration exitWait, Duration grace) {
        if (!process.isAlive()) {
            return;
        }
        // The descendants of a process cannot be found after its exit.
        List<ProcessHandle> tree = withDescendants(List.of(process.toHandle()));
        awaitExit(List.of(process.toHandle()), exitWait);
        tree = withDescendants(tree);
        tree.forEach(ProcessHandle::destroy);
        if (!awaitExit(tree, grace)) {
            List<ProcessHandle> survivors = withDescendants(tree);
            survivors.forEach(ProcessHandle::destroyForcibly);
            awaitExit(survivors, KILL_WAIT);
        }
    }

    private static List<ProcessHandle> withDescendants(List<ProcessHandle> roots) {
        return roots.stream()
                .filter(Processes::isRunning)
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .distinct()
                .toList();
    }

    private boolean awaitExit(List<ProcessHandle> tree, Duration timeout) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        try {
            while (process.isAlive() || tree.stream().anyMatch(Processes::isRunning)) {
                if (System.nanoTime() - deadlineNs >= 0) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
