package io.clusterjar.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The exit of a process that is not a child of this JVM. In a container without an init process, an orphan remains a
 * zombie, which {@link ProcessHandle} reports as alive.
 */
public final class ProcessExit {
    private static final long TIMEOUT_SECONDS = 60;
    private static final long POLL_MS = 20;

    private ProcessExit() {}

    /** Waits until the process is gone or a zombie. Its ports and files are then closed. */
    public static void await(ProcessHandle process) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!hasExited(process)) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new AssertionError(
                        "Timed out after " + TIMEOUT_SECONDS + "s waiting for process " + process.pid() + " to exit");
            }
            process.onExit()
                    .completeOnTimeout(process, POLL_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private static boolean hasExited(ProcessHandle process) {
        try {
            List<String> status = Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"), ISO_8859_1);
            // The state is that of the first thread, which can exit before the others.
            return !process.isAlive() || status.containsAll(List.of("State:\tZ (zombie)", "Threads:\t1"));
        } catch (IOException goneOrNotLinux) {
            return !process.isAlive();
        }
    }
}
