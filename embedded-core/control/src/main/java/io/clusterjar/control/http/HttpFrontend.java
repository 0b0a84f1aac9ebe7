package io.clusterjar.control.http;

import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Owns the listening socket and the server's threads. All of them are daemons, and {@link #close()} waits for them. */
public final class HttpFrontend implements AutoCloseable {
    /** The time that {@link #close()} waits for a handler that ignores its interrupt. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration ACCEPT_RETRY_DELAY = Duration.ofSeconds(1);
    private static final int BACKLOG = 512;
    private static final int CHECKS_PER_TIMEOUT = 10;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Workers workers;
    private final RequestHandler handler;
    private final ServerSocketChannel listener;
    private final int port;
    private final List<Thread> services;

    /** Binds the address and starts serving. */
    public HttpFrontend(InetSocketAddress address, Guard guard, Limits limits, Router router, Session session)
            throws IOException {
        workers = new Workers(limits.threads());
        handler = new RequestHandler(guard, router, session, workers, limits);
        listener = ServerSocketChannel.open();
        try {
            listener.socket().bind(address, BACKLOG);
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        port = listener.socket().getLocalPort();
        services = List.of(
                start("clusterjar-control-acceptor", this::acceptConnections),
                start("clusterjar-control-watchdog", () -> dropStalledClients(limits.ioTimeout())));
    }

    /** Returns the bound port. */
    public int port() {
        return port;
    }

    /** Closes the port and all connections, interrupts the handlers and waits for their threads. */
    @Override
    public synchronized void close() {
        if (closed.getCount() == 0) {
            return;
        }
        closed.countDown();
        List<Thread> threads = new ArrayList<>(services);
        threads.addAll(workers.stop());
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close port " + port + " of the control API", e);
        } finally {
            awaitThreads(threads);
        }
    }

    private static Thread start(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void acceptConnections() {
        while (true) {
            try {
                dispatch(listener.accept());
            } catch (ClosedChannelException closing) {
                return;
            } catch (IOException | OutOfMemoryError e) { // no file descriptor, memory or thread is free
                log(Level.WARNING, "The control API cannot accept a connection: " + e);
                if (awaitClose(ACCEPT_RETRY_DELAY)) {
                    return;
                }
            }
        }
    }

    private void dispatch(SocketChannel connection) throws IOException {
        try {
            workers.execute(() -> serve(connection));
        } catch (RejectedExecutionException closing) {
            connection.close();
        } catch (OutOfMemoryError e) {
            connection.close();
            throw e;
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            connection.setOption(StandardSocketOptions.TCP_NODELAY, true);
            Exchange exchange = new Exchange(connection, workers);
            handler.handle(exchange);
            exchange.finish();
        } catch (IOException e) {
            log(Level.TRACE, "A client of the control API disconnected or was dropped: " + e);
        }
    }

    private void dropStalledClients(Duration timeout) {
        while (!awaitClose(timeout.dividedBy(CHECKS_PER_TIMEOUT))) {
            workers.dropStalled(timeout);
        }
    }

    /** Returns true if the current service thread must end. */
    private boolean awaitClose(Duration timeout) {
        try {
            return closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Also waits if an interrupt is pending, because the port is free only once the acceptor has ended. */
    private static void awaitThreads(List<Thread> threads) {
        boolean interrupted = Thread.interrupted();
        long deadlineNanos = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
                if (thread.isAlive()) {
                    log(
                            Level.WARNING,
                            "Thread " + thread.getName() + " is still running " + CLOSE_TIMEOUT.toSeconds()
                                    + "s after the control API was closed");
                }
            }
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void log(Level level, String message) {
        System.getLogger(HttpFrontend.class.getName()).log(level, message);
    }
}
