package io.clusterjar.launch.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A process of this machine that ends with this JVM at the latest, however that ends: between them stands a shell that
 * kills it when the JVM says nothing more.
 */
final class ServerProcess {
    /** Tells the number of the process, then waits for its end, or for that of whoever holds the other side of fd 0. */
    private static final String GUARD = """
            exec 3<&0
            log=$1; shift
            "$@" </dev/null >"$log" 2>&1 3<&- & child=$!
            echo $child
            { read _ <&3; kill -9 $child; } >/dev/null 2>&1 &
            wait $child; code=$?
            kill $! 2>/dev/null
            exit $code
            """;

    private static final long KILL_TIMEOUT_S = 10;

    private final Process guard;
    private final long pid;
    /** Knows it from a later process of that number; empty when it ended at once. */
    private final Optional<ProcessHandle> server;

    private ServerProcess(Process guard, long pid) {
        this.guard = guard;
        this.pid = pid;
        this.server = ProcessHandle.of(pid);
    }

    long pid() {
        return pid;
    }

    /**
     * Starts it.
     *
     * @param log where all goes that it prints, a file in that directory
     * @throws UncheckedIOException when that cannot be
     */
    static ServerProcess start(Path directory, String log, List<String> command) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", GUARD, "sh", log));
        words.addAll(command);
        try {
            Process guard = new ProcessBuilder(words)
                    .directory(directory.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            BufferedReader told =
                    new BufferedReader(new InputStreamReader(guard.getInputStream(), StandardCharsets.US_ASCII));
            String pid = told.readLine();
            if (pid == null) {
                throw new IOException("Cannot start " + command + ": sh did not report a process ID");
            }
            return new ServerProcess(guard, Long.parseLong(pid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isAlive() {
        return guard.isAlive();
    }

    /** How it ended: 0 in order. */
    int exitCode() {
        return guard.exitValue();
    }

    /** Sends a signal, as in {@code STOP}, if it lives. */
    void signal(String name) {
        if (server.filter(ProcessHandle::isAlive).isEmpty()) {
            return;
        }
        try {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor(KILL_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for its end; whether it came in time. */
    boolean awaitEnd(long time, TimeUnit unit) {
        try {
            return guard.waitFor(time, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Kills it; when this returns it is gone, and its ports are free. */
    void kill() {
        server.ifPresent(ProcessHandle::destroyForcibly);
        awaitEnd(KILL_TIMEOUT_S, TimeUnit.SECONDS);
    }
}
