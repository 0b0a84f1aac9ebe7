package io.clusterjar.cli.up;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.EventSummary;
import io.clusterjar.cli.api.StateFile;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Text;
import io.clusterjar.control.ControlServer;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** The background threads of {@code up}: one logs the events, and one looks for a request of {@code down}. */
final class Watchers implements AutoCloseable {
    private static final long STOP_POLL_MS = 100;
    private static final long RECONNECT_DELAY_MS = 1_000;
    private static final long MAX_JOIN_MS = 5_000;

    private final CountDownLatch stop;
    private final ControlServer server;
    private final List<Thread> threads = new ArrayList<>();

    Watchers(CountDownLatch stop, ControlServer server) {
        this.stop = stop;
        this.server = server;
    }

    /** Logs the events. The server drops a reader that is too slow, so this one reconnects. */
    void logEvents(ApiClient api, PrintStream log) {
        AtomicLong cursor = new AtomicLong();
        AtomicReference<String> lastError = new AtomicReference<>();
        EventSummary summary = new EventSummary();
        repeat("clusterjar-log", RECONNECT_DELAY_MS, () -> {
            try {
                api.events("/v1/events?cursor=" + cursor.get(), event -> {
                    cursor.set(event.path("cursor").asLong(cursor.get()));
                    if (summary.test(event)) {
                        log.println(EventSummary.line(event));
                        log.flush();
                    }
                });
            } catch (CommandException e) {
                String error = String.valueOf(e.getMessage());
                if (stop.getCount() > 0 && !error.equals(lastError.getAndSet(error))) {
                    log.println(Text.line("clusterjar: the event log reconnects: " + error));
                }
            }
        });
    }

    void stopOnRequest(StateFile state) {
        repeat("clusterjar-stop-request", STOP_POLL_MS, () -> {
            if (state.isStopRequested()) {
                stop.countDown();
            }
        });
    }

    private void repeat(String name, long delayMs, Runnable task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        do {
                            task.run();
                        } while (!stop.await(delayMs, TimeUnit.MILLISECONDS));
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Closes the server, which ends the event stream, and waits for the threads. */
    @Override
    public void close() {
        stop.countDown();
        server.close();
        try {
            for (Thread thread : threads) {
                thread.join(MAX_JOIN_MS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
