package io.clusterjar.control.http;

import com.sun.net.httpserver.HttpServer;
import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Owns the JDK's HTTP server and its threads. All of them are daemons, and {@link #close()} waits for them. */
public final class HttpFrontend implements AutoCloseable {
    /** The time that {@link #close()} waits for a handler that ignores its interrupt. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private static final int BACKLOG = 512;
    private static final int CHECKS_PER_TIMEOUT = 10;
    private static final int MAX_SERVICE_THREADS = 16;

    /** Contains the watchdog, and the dispatcher and timers that the JDK starts without exposing them. */
    private final ThreadGroup services = newServiceGroup();

    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(services, task, "clusterjar-control-watchdog");
        thread.setDaemon(true);
        return thread;
    });
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Workers workers;
    private final HttpServer server;

    /** Binds the address and starts serving. */
    public HttpFrontend(InetSocketAddress address, Guard guard, Limits limits, Router router, Session session)
            throws IOException {
        workers = new Workers(limits.threads());
        RequestHandler handler = new RequestHandler(guard, router, session, workers, limits);
        try {
            // The JDK's threads inherit the group and the daemon flag of the thread that starts the server.
            server = CompletableFuture.supplyAsync(() -> start(address, handler), watchdog)
                    .join();
        } catch (CompletionException e) {
            awaitThreads(stopThreads());
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
        long periodNanos = limits.ioTimeout().toNanos() / CHECKS_PER_TIMEOUT;
        var unused = watchdog.scheduleWithFixedDelay(
                () -> workers.dropStalled(limits.ioTimeout()), periodNanos, periodNanos, TimeUnit.NANOSECONDS);
    }

    /** Returns the bound port. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** Closes the port and all connections, interrupts the handlers and waits for their threads. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            // With a pending interrupt, the JDK would not wait for its dispatcher to release the port.
            boolean interrupted = Thread.interrupted();
            List<Thread> threads = stopThreads();
            server.stop(0);
            awaitThreads(threads);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @SuppressWarnings("removal") // Before JDK 19, the parent keeps a group forever unless it is a daemon group.
    private static ThreadGroup newServiceGroup() {
        ThreadGroup group = new ThreadGroup("clusterjar-control");
        if (Runtime.version().feature() < 19) {
            group.setDaemon(true);
        }
        return group;
    }

    private HttpServer start(InetSocketAddress address, RequestHandler handler) {
        try {
            HttpServer started = HttpServer.create(address, BACKLOG);
            started.createContext("/", handler);
            started.setExecutor(workers);
            started.start();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Thread> stopThreads() {
        Thread[] found = new Thread[MAX_SERVICE_THREADS];
        List<Thread> threads = new ArrayList<>(Arrays.asList(found).subList(0, services.enumerate(found)));
        watchdog.shutdownNow();
        threads.addAll(workers.stop());
        return threads;
    }

    private static void awaitThreads(List<Thread> threads) {
        long deadlineNanos = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
                if (thread.isAlive()) {
                    System.getLogger(HttpFrontend.class.getName())
                            .log(
                                    Level.WARNING,
                                    "Thread {0} is still running {1}s after the control API was closed",
                                    thread.getName(),
                                    CLOSE_TIMEOUT.toSeconds());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
