package io.clusterjar.edge.internal.remote;

import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.client.SocketConnection;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Concurrent calls to servers, with one deadline. Each call has a thread, because a socket's timeout covers neither a
 * name look-up, nor a send, nor a reply that arrives slowly. Thread-safe.
 */
final class Calls implements AutoCloseable {
    private static final int MAX_REPLY_BYTES = 1 << 20;

    private final SocketConnection.Options options;
    private final Duration timeout;
    private final long deadlineNs;
    private final Queue<SocketConnection> connections = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    /** Throws an {@link IllegalArgumentException} if a TLS file of the login is invalid. */
    Calls(UpstreamSettings login, Duration timeout) {
        options = login.options((int) timeout.toMillis(), MAX_REPLY_BYTES);
        this.timeout = timeout;
        deadlineNs = System.nanoTime() + timeout.toNanos();
    }

    <T> Future<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task, "clusterjar-edge-call");
        thread.setDaemon(true); // only the system's own timeout ends a look-up
        thread.start();
        return task;
    }

    /** Connects and logs in. Only a call uses it, and {@link #close} closes the result. */
    SocketConnection connect(Address server) throws IOException {
        SocketConnection connection =
                new SocketConnection(server.host(), server.port(), options, new SocketConnection.Watchdog() {
                    @Override
                    public void onData() {
                        if (closed) { // ends a slow handshake, which close() cannot reach
                            throw new UncheckedIOException(timedOut());
                        }
                    }
                });
        connections.add(connection);
        if (closed) {
            connection.close();
        }
        return connection;
    }

    /** Returns the result of a call, or throws its failure. */
    <T> T await(Future<T> call) throws IOException {
        try {
            return call.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw timedOut();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownHostException unknown) {
                throw new IOException("the name does not resolve", unknown);
            } else if (e.getCause() instanceof EOFException end && options.tls() == null) {
                throw new IOException(end.getMessage() + ". The machine may require TLS", end);
            }
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException("the reply is invalid: " + e.getCause(), e);
        }
    }

    private IOException timedOut() {
        return new SocketTimeoutException("no answer within " + Durations.format(timeout));
    }

    @Override
    public void close() {
        closed = true;
        connections.forEach(SocketConnection::close);
    }
}
