package io.clusterjar.cli.up;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.ShutdownGuard;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import picocli.CommandLine.ExitCode;

/**
 * Implements {@code up --detach}. A JVM cannot fork, so the command runs again in a background JVM. That JVM writes to
 * pipes of its own, which the foreground JVM copies up to a byte that marks the end of the start.
 */
final class Detacher {
    private static final String MARKER_VARIABLE = "CLUSTERJAR_DAEMON";
    private static final String MAIN_CLASS = "io.clusterjar.cli.Main";
    private static final String SESSION_LEADER = "/usr/bin/setsid";
    private static final int READY_BYTE = 6;

    /** A second debugger or profiler would compete for the port or the file of the first. */
    private static final Pattern AGENT_OPTION = Pattern.compile("-(agentlib|agentpath|javaagent|Xrun)");

    private Detacher() {}

    static boolean isBackground(Context context) {
        return context.variable(MARKER_VARIABLE).isPresent();
    }

    /** Lets the foreground JVM return. If that has been killed, no caller knows this deployment, so it stops. */
    static void signalReady(Context context) {
        context.err().write(READY_BYTE);
        context.err().flush();
        context.out().write(READY_BYTE);
        if (context.out().checkError()) {
            context.stop().countDown();
        }
    }

    /** Starts the background JVM. Returns 0 when its deployment is ready, or its exit code if it fails. */
    static int start(Context context, List<String> arguments) {
        Launch launch = Launch.of(context.environment());
        ProcessBuilder builder = launch.builder(command(launch.windows(), arguments));
        builder.environment().put(MARKER_VARIABLE, "yes");
        try (ShutdownGuard guard = ShutdownGuard.install(context.stop())) {
            ChildProcess child = ChildProcess.start(builder);
            Process process = child.process();
            CompletableFuture<Boolean> ready = relay(process.getInputStream(), context.out())
                    .thenCombine(relay(process.getErrorStream(), context.err()), Boolean::logicalAnd)
                    .thenCompose(marked -> marked
                            ? CompletableFuture.completedFuture(true)
                            : process.onExit().thenApply(_ -> false));
            var _ = ready.whenComplete((_, _) -> context.stop().countDown());
            guard.awaitStop();
            try {
                if (ready.getNow(false)) {
                    return ExitCode.OK;
                }
            } catch (CompletionException e) {
                child.close();
                throw new CommandException("cannot read the output of the background JVM: " + e.getCause(), e);
            }
            child.close();
            return child.exitCode() == ExitCode.OK ? ExitCode.SOFTWARE : child.exitCode();
        }
    }

    private static List<String> command(boolean windows, List<String> arguments) {
        List<String> command = new ArrayList<>();
        if (!windows) {
            // The signals of the terminal must not reach the deployment. macOS has no setsid.
            if (Files.isExecutable(Path.of(SESSION_LEADER))) {
                command.add(SESSION_LEADER);
            }
            command.addAll(List.of("/bin/sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !AGENT_OPTION.matcher(option).lookingAt())
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        command.addAll(arguments);
        return command;
    }

    /** Copies and closes a pipe. The result is true at the mark, and false if the pipe ends before it. */
    private static CompletableFuture<Boolean> relay(InputStream pipe, PrintStream target) {
        CompletableFuture<Boolean> marked = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try (pipe) {
                        int next = pipe.read();
                        for (; next >= 0 && next != READY_BYTE; next = pipe.read()) {
                            target.write(next);
                        }
                        marked.complete(next == READY_BYTE);
                    } catch (IOException e) {
                        marked.completeExceptionally(e);
                    }
                },
                "clusterjar-relay");
        thread.setDaemon(true);
        thread.start();
        return marked;
    }
}
