package io.clusterjar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.control.ControlServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/** One run of the tool in this process, on its own thread. Closing it is like pressing Ctrl-C. */
final class Invocation implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 60;

    private final ByteArrayOutputStream out = new Output();
    private final ByteArrayOutputStream err = new Output();
    private final Object changed = new Object();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final FutureTask<Integer> exitCode;

    private Invocation(Map<String, String> environment, String... args) {
        Context context = new Context(
                new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), environment, false, stop);
        exitCode = new FutureTask<>(() -> Main.run(context, args)) {
            @Override
            protected void done() {
                signal();
            }
        };
    }

    /** Starts a command that finds only the deployments in {@code home}. */
    static Invocation start(Path home, String... args) {
        return start(Map.of("CLUSTERJAR_HOME", home.toString()), args);
    }

    static Invocation start(Map<String, String> environment, String... args) {
        assertThat(environment).containsKey("CLUSTERJAR_HOME");
        Invocation invocation = new Invocation(environment, args);
        new Thread(invocation.exitCode, "invocation").start();
        return invocation;
    }

    /** Returns the environment in which commands use this server. */
    static Map<String, String> environment(Path home, ControlServer server) {
        return Map.of(
                "CLUSTERJAR_HOME",
                home.toString(),
                "CLUSTERJAR_URL",
                server.uri().toString(),
                "CLUSTERJAR_TOKEN",
                server.token());
    }

    int exitCode() {
        try {
            return exitCode.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError("the command did not end normally: " + out() + err(), e);
        }
    }

    /** Asserts that the command succeeds silently on stderr, and returns its output. */
    String succeeds() {
        assertThat(exitCode()).as(this::err).isZero();
        assertThat(err()).isEmpty();
        return out();
    }

    /** Asserts that the command fails without a stack trace, and returns its message. */
    String fails(int expectedExitCode) {
        assertThat(exitCode()).as(() -> out() + err()).isEqualTo(expectedExitCode);
        assertThat(err()).startsWith("clusterjar: ").doesNotContain("\tat ");
        assertThat(out()).isEmpty();
        return err();
    }

    /** Waits until stdout or stderr contains the text. */
    Invocation awaitOutput(String text) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        synchronized (changed) {
            while (!(out() + err()).contains(text) && !exitCode.isDone() && deadlineNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(changed, deadlineNs - System.nanoTime());
            }
        }
        assertThat(out() + err()).contains(text);
        return this;
    }

    /** Waits for the line of {@code up --json}. */
    JsonNode awaitJson() throws InterruptedException, IOException {
        return Json.parse(awaitOutput("}\n").out());
    }

    String out() {
        return out.toString(UTF_8).replace(System.lineSeparator(), "\n");
    }

    String err() {
        return err.toString(UTF_8).replace(System.lineSeparator(), "\n");
    }

    @Override
    public void close() {
        stop.countDown();
        exitCode();
    }

    private void signal() {
        synchronized (changed) {
            changed.notifyAll();
        }
    }

    private final class Output extends ByteArrayOutputStream {
        @Override
        public void flush() {
            signal();
        }
    }
}
