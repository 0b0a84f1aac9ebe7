package io.clusterjar.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/**
 * An anonymous network and mount namespace. It belongs to a process that ends with its standard input, so the kernel
 * removes the namespace, its interfaces, rules and mounts even if the test's JVM is killed.
 */
public final class Namespace implements AutoCloseable {
    private static final int COMMAND_TIMEOUT_S = 20;

    /** The output of a command, including its errors. */
    public record Result(int exitCode, String output) {}

    private final Path scratch;
    private final Process holder;

    /** Creates a namespace, or skips the test if this system does not permit that. */
    public Namespace(Path scratch) throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "network namespaces need Linux");
        this.scratch = scratch;
        List.of(OptionalProgram.NSENTER, OptionalProgram.IP, OptionalProgram.NFT, OptionalProgram.MOUNT)
                .forEach(OptionalProgram::require);
        String unshare = OptionalProgram.UNSHARE.require().toString();
        holder = new ProcessBuilder(unshare, "--net", "--mount", "/bin/sh", "-c", "echo ready; read end")
                .redirectErrorStream(true)
                .start();
        String greeting = holder.inputReader(UTF_8).readLine();
        Precondition.require("ready".equals(greeting), "network namespaces need root: " + greeting);
    }

    public long pid() {
        return holder.pid();
    }

    /** Returns the path by which this JVM reaches a file under the namespace's mounts. */
    public Path resolve(Path absolute) {
        return Path.of("/proc/" + pid() + "/root" + absolute);
    }

    /** Returns a builder for a command in this namespace. The command keeps the process ID. */
    public ProcessBuilder command(List<String> command) {
        assertThat(holder.isAlive()).as("the namespace exists").isTrue();
        List<String> line = new ArrayList<>(
                List.of(OptionalProgram.NSENTER.require().toString(), "--target", "" + pid(), "--net", "--mount"));
        line.addAll(command);
        return new ProcessBuilder(line).redirectErrorStream(true);
    }

    /** Runs a command that must succeed. */
    public void run(OptionalProgram program, String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(program.require().toString()));
        line.addAll(List.of(arguments));
        Result result = tryRun(line, "");
        assertThat(result.exitCode()).as("%s: %s", line, result.output()).isZero();
    }

    public Result tryRun(List<String> line, String input) throws IOException, InterruptedException {
        Path in = Files.writeString(scratch.resolve("input"), input);
        Path out = scratch.resolve("output");
        Process process = command(line)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .start();
        try {
            boolean ended = process.waitFor(COMMAND_TIMEOUT_S, TimeUnit.SECONDS);
            return new Result(ended ? process.exitValue() : -1, Files.readString(out));
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void close() {
        holder.destroyForcibly().onExit().join();
    }
}
