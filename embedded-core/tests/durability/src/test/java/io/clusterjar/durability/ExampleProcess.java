package io.clusterjar.durability;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.durability.Requests.Operation;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The test's end of the {@link Requests} of one process. The test's thread sends, and a reader completes the replies. */
final class ExampleProcess implements AutoCloseable {
    private final Process process;
    private final Path log;
    private final PrintWriter requests;
    private final Map<String, CompletableFuture<List<String>>> waiting = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> reader;
    private int sent;
    private volatile String lastFailure = "none";

    ExampleProcess(ProcessBuilder command, Path log) throws IOException {
        this.log = log;
        process = command.redirectErrorStream(false)
                .redirectError(Redirect.appendTo(log.toFile()))
                .start();
        requests = new PrintWriter(process.outputWriter(UTF_8), true);
        reader = CompletableFuture.runAsync(
                () -> process.inputReader(UTF_8).lines().forEach(this::onOutput), task -> new Thread(task).start());
    }

    /** Returns the words of the reply. The result fails if the call has thrown, and never completes after a kill. */
    CompletableFuture<List<String>> send(Operation operation, String key, String id) {
        String number = String.valueOf(++sent);
        CompletableFuture<List<String>> reply = new CompletableFuture<>();
        waiting.put(number, reply);
        requests.println(String.join(" ", number, operation.name(), key, id));
        return reply;
    }

    /** The JVM prints its own warnings to standard output, and a kill can cut a line short. */
    private void onOutput(String line) {
        List<String> words = List.of(line.strip().split(" ", -1));
        if (words.size() < 3 || !words.get(0).equals(Requests.REPLY)) {
            return;
        }
        CompletableFuture<List<String>> reply = Objects.requireNonNull(waiting.remove(words.get(1)));
        if (words.get(2).equals(Requests.OK)) {
            reply.complete(words.subList(3, words.size()));
        } else {
            lastFailure = line;
            reply.completeExceptionally(new IllegalStateException(line));
        }
    }

    void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw new AssertionError("Exit code " + process.exitValue() + " after:\n" + Files.readString(log));
        }
    }

    /** Sends SIGKILL. */
    void kill() {
        process.toHandle().destroyForcibly();
    }

    /** Kills the process, and waits for its end and its last replies. */
    @Override
    public void close() {
        kill();
        reader.join();
        process.onExit().join();
        requests.close();
    }

    @Override
    public String toString() {
        return log + " (last failed request: " + lastFailure + ")";
    }
}
