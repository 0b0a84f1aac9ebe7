package io.clusterjar.internal.process;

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

/** A child process that cannot outlive this JVM. A guard shell kills it when the JVM's end of a pipe closes. */
final class GuardedProcess {
    /** Prints the child's PID, then waits until the child exits or standard input closes. */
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
    /** Protects against PID reuse; empty if the process exited immediately. */
    private final Optional<ProcessHandle> server;

    private GuardedProcess(Process guard, long pid) {
        this.guard = guard;
        this.pid = pid;
        this.server = ProcessHandle.of(pid);
    }

    long pid() {
        return pid;
    }

    /**
     * Starts the command.
     *
     * @param log the file in {@code directory} that receives all output
     * @throws UncheckedIOException if it cannot be started
     */
    static GuardedProcess start(Path directory, String log, List<String> command) {
        List<String> args = new ArrayList<>(List.of("sh", "-c", GUARD, "sh", log));
        args.addAll(command);
        try {
            Process guard = new ProcessBuilder(args)
                    .directory(directory.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            BufferedReader output =
                    new BufferedReader(new InputStreamReader(guard.getInputStream(), StandardCharsets.US_ASCII));
            String pid = output.readLine();
            if (pid == null) {
                throw new IOException("Cannot start " + command + ": sh did not report a process ID");
            }
            return new GuardedProcess(guard, Long.parseLong(pid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isAlive() {
        return guard.isAlive();
    }

    int exitCode() {
        return guard.exitValue();
    }

    /** Sends a signal, such as {@code STOP}, if the process is alive. */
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
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns true if the process exits within the timeout. */
    boolean awaitExit(long time, TimeUnit unit) {
        try {
            return guard.waitFor(time, unit);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Kills the process and waits until it has exited and released its ports. */
    void kill() {
        server.ifPresent(ProcessHandle::destroyForcibly);
        awaitExit(KILL_TIMEOUT_S, TimeUnit.SECONDS);
    }
}
