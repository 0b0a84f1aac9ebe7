package io.clusterjar.server;

import io.clusterjar.engine.util.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@code daemonize yes}. A JVM cannot fork, so the command is run again in the background, in a new session.
 * The parent exits when the nodes are serving, or prints the daemon's start-up error.
 */
final class Daemon {
    private static final String MARKER_VARIABLE = "CLUSTERJAR_DAEMON";
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final File NULL_DEVICE = new File("/dev/null");
    private static final String SESSION_LEADER = "/usr/bin/setsid";
    /** The last byte that the daemon writes after a successful start. */
    private static final int READY_BYTE = 6;

    private Daemon() {}

    static boolean isCurrentProcess() {
        return System.getenv(MARKER_VARIABLE) != null;
    }

    /**
     * Starts the daemon.
     *
     * @param stdin the standard input of this process, which is passed on
     * @return the daemon's exit status if it failed, otherwise 0; empty if the command line is unavailable
     */
    static Optional<Integer> start(byte[] stdin, PrintStream err) throws IOException, InterruptedException {
        List<String> commandLine = currentCommand();
        if (commandLine.isEmpty()) {
            return Optional.empty();
        }
        List<String> command = new ArrayList<>();
        if (new File(SESSION_LEADER).canExecute()) {
            command.add(SESSION_LEADER);
        }
        command.addAll(commandLine);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(MARKER_VARIABLE, "yes");
        if (stdin.length == 0 && NULL_DEVICE.exists()) {
            builder.redirectInput(NULL_DEVICE);
        }
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(stdin);
        } catch (IOException _) {
            // The daemon exited before reading. Its output explains why.
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        boolean ready = false;
        try (InputStream in = process.getInputStream()) {
            for (int b = in.read(); b >= 0; b = in.read()) {
                ready = b == READY_BYTE;
                output.write(b);
            }
        }
        if (ready) {
            return Optional.of(0);
        }
        err.print(Bytes.text(output.toByteArray()));
        err.flush();
        return Optional.of(Math.max(1, process.waitFor()));
    }

    /** Returns the command line of this process, or an empty list if it is unavailable. */
    private static List<String> currentCommand() throws IOException {
        ProcessHandle.Info self = ProcessHandle.current().info();
        List<String> args = new ArrayList<>();
        if (self.command().isEmpty()) {
            return args;
        }
        args.add(self.command().get());
        if (Files.isReadable(COMMAND_LINE)) { // never truncated
            List<String> all = List.of(Files.readString(COMMAND_LINE).split("\0"));
            args.addAll(all.subList(1, all.size()));
        } else if (self.arguments().isPresent()) {
            args.addAll(List.of(self.arguments().get()));
        } else {
            args.clear();
        }
        return args;
    }

    /** Reports a successful start to the parent and closes standard output and error. */
    static void signalReady() throws IOException {
        try (FileOutputStream out = new FileOutputStream(FileDescriptor.out);
                FileOutputStream err = new FileOutputStream(FileDescriptor.err)) {
            err.flush();
            out.write(READY_BYTE);
        }
    }
}
