package io.clusterjar.server;

import io.clusterjar.testing.FreePorts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;

/** Runs the server in a child JVM and captures its output. */
final class ForkedServer implements AutoCloseable {
    final Process process;
    final List<String> printed = new ArrayList<>();
    private final BufferedReader out;

    private ForkedServer(Process process) {
        this.process = process;
        out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Starts the server in {@code directory}, with stderr merged into stdout. */
    static ForkedServer start(Path directory, String... arguments) throws IOException {
        return start(directory, Map.of(), arguments);
    }

    /** Starts the server with additional environment variables. */
    static ForkedServer start(Path directory, Map<String, String> environment, String... arguments) throws IOException {
        return start(directory, environment, launchFromClassPath(), arguments);
    }

    /** Starts the server with a heap other than the default of 64 MB. */
    static ForkedServer startWithHeap(int heapMb, Path directory, String... arguments) throws IOException {
        List<String> launch = new ArrayList<>(launchFromClassPath());
        launch.add(0, "-Xmx" + heapMb + "m");
        return start(directory, launch, arguments);
    }

    private static List<String> launchFromClassPath() {
        return List.of("-cp", absolute(System.getProperty("java.class.path")), Main.class.getName());
    }

    /** Starts the server with the JVM options that locate and name the main class. */
    static ForkedServer start(Path directory, List<String> launch, String... arguments) throws IOException {
        return start(directory, Map.of(), launch, arguments);
    }

    private static ForkedServer start(
            Path directory, Map<String, String> environment, List<String> launch, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx64m"));
        command.addAll(launch);
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        // A JVM prints these variables, and tests compare the server's whole output.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().putAll(environment);
        return new ForkedServer(
                builder.directory(directory.toFile()).redirectErrorStream(true).start());
    }

    private static String absolute(String classPath) {
        List<String> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            entries.add(Path.of(entry).toAbsolutePath().toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    /** Reads output until a line contains {@code text}. Fails if the process exits first. */
    ForkedServer awaitLine(String text) {
        try {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                printed.add(line);
                if (line.contains(text)) {
                    return this;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new AssertionError("The server exited without printing \"" + text + "\": " + String.join("\n", printed));
    }

    /** Reads the remaining output and returns the exit status. */
    int awaitExit() throws IOException, InterruptedException {
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            printed.add(line);
        }
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            throw new AssertionError("The server did not exit: " + String.join("\n", printed));
        }
        return process.exitValue();
    }

    static Jedis client(int port) {
        return new Jedis("127.0.0.1", port, 60_000);
    }

    static List<Integer> freePorts(int count) {
        int first = FreePorts.consecutive(count);
        return IntStream.range(first, first + count).boxed().toList();
    }

    @Override
    public void close() {
        // Windows cannot delete the working directory of a process that is still exiting.
        process.destroyForcibly().onExit().join();
    }
}
