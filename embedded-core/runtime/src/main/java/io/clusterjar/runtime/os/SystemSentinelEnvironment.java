package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.IpFormat;
import io.clusterjar.engine.sentinel.ExitedScript;
import io.clusterjar.engine.sentinel.SentinelEnvironment;
import io.clusterjar.engine.sentinel.monitor.ScriptProcess;
import io.clusterjar.engine.util.IpLiterals;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names and runs scripts for a sentinel on the real machine.
 *
 * @param runsScripts true to run scripts as child processes; otherwise they only count as run
 * @param directory the absolute working directory of scripts, against which their paths are resolved
 */
public record SystemSentinelEnvironment(boolean runsScripts, Path directory) implements SentinelEnvironment {
    private static final int NOT_STARTED = 2;
    private static final int SIGNAL_EXIT_BASE = 128;

    /** Uses the working directory of the JVM. */
    public SystemSentinelEnvironment(boolean runsScripts) {
        this(runsScripts, Path.of("").toAbsolutePath());
    }

    @Override
    public @Nullable String resolve(String hostname) {
        if (hostname.isEmpty()) {
            return null; // Java would resolve it to loopback
        }
        try {
            return isCanonicalLiteral(hostname) ? hostname : IpFormat.format(InetAddress.getByName(hostname));
        } catch (UnknownHostException _) {
            return null;
        }
    }

    /**
     * Returns true for a literal that needs no normalising. An IPv6 address has many spellings, and each would count as
     * a different server.
     */
    private static boolean isCanonicalLiteral(String host) {
        return IpLiterals.isScopedLiteral(host) && (host.indexOf(':') < 0 || host.indexOf('%') >= 0);
    }

    @Override
    public boolean isExecutable(String path) {
        try {
            return !runsScripts || Files.isExecutable(directory.resolve(path));
        } catch (InvalidPathException _) {
            return false; // not a valid path on this system
        }
    }

    @Override
    public ScriptProcess run(List<String> args) {
        if (!runsScripts) {
            return SentinelEnvironment.super.run(args);
        }
        try {
            List<String> command = new ArrayList<>(args);
            command.set(0, directory.resolve(args.get(0)).toString()); // Redis does not search PATH
            return new ChildProcess(new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        } catch (IOException _) {
            return new ExitedScript(NOT_STARTED);
        }
    }

    /** A child process. By shell convention, an exit code above 128 denotes a signal. */
    private record ChildProcess(Process process) implements ScriptProcess {
        @Override
        public long pid() {
            return process.pid();
        }

        @Override
        public Status status() {
            return process.isAlive()
                    ? Status.RUNNING
                    : process.exitValue() > SIGNAL_EXIT_BASE ? Status.KILLED : Status.EXITED;
        }

        @Override
        public int exitCode() {
            int code = process.exitValue();
            return code > SIGNAL_EXIT_BASE ? code - SIGNAL_EXIT_BASE : code;
        }

        @Override
        public void kill() {
            process.destroyForcibly();
        }
    }
}
