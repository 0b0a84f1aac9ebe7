package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.runtime.virtualnet.VirtualStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a connection to the {@link Database}. It has one request in flight at a time, and like the socket
 * of a real driver it ignores interrupts. Used only by the thread that has control.
 */
final class ClientLink implements StreamHandler {
    /** The SQL states of a connection that was never established, is closed, and has failed. */
    private static final String NOT_ESTABLISHED = "08001";

    private static final String CLOSED = "08003";
    private static final String FAILED = "08006";

    /** The open connections of a process, which its kill closes. */
    private static final class Links implements SimProcess.Resource {
        final Set<ClientLink> open = new LinkedHashSet<>();
        int opened;

        @Override
        public void onKill() {
            List.copyOf(open).forEach(ClientLink::close);
        }
    }

    private final Database database;
    private final SimProcess process;
    private final Links links;
    private final int ordinal;
    private final int number;
    private final Stream stream;
    private final SqlCalls calls;
    private final List<Task> waiters = new ArrayList<>();
    private @Nullable Request request;
    private Runnable afterClose = () -> {};
    private Consumer<Request> onCancel = _ -> {};
    private int requestBytes;
    private boolean replied;
    private boolean established;
    private boolean closed;
    private @Nullable CloseCause closeCause;

    ClientLink(Database database, SimProcess process) {
        this.database = database;
        this.process = process;
        this.links = process.attachment(Links.class, _ -> new Links());
        this.ordinal = ++links.opened;
        this.number = database.expect(this);
        this.stream = process.client().connect(Database.ADDRESS, this);
        this.calls = new SqlCalls(process, (VirtualStream) stream);
        links.open.add(this);
        stream.write(ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), 0, Integer.BYTES);
    }

    SimProcess process() {
        return process;
    }

    /** Returns the position among the connections of the process, from 1. */
    int ordinal() {
        return ordinal;
    }

    /** Returns the last request that was sent, which the server may receive after the client has closed. */
    Request request() {
        return Objects.requireNonNull(request);
    }

    SqlCalls calls() {
        return calls;
    }

    int requestBytes() {
        return requestBytes;
    }

    /**
     * Sends a request, and blocks until its reply arrives.
     *
     * @param timeoutMs the time after which the connection is closed, or 0 for none
     */
    @Nullable
    Object call(Request sent, long timeoutMs) throws SQLException {
        Task task = Task.current();
        if (task == null) {
            throw new IllegalStateException("Thread " + Thread.currentThread().getName()
                    + " is outside the simulation and cannot use a connection to the simulated database");
        }
        task.throwIfKilled();
        long untilNs =
                timeoutMs == 0 ? Task.NEVER : process.scheduler().deadlineNs(TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        while (request != null && !closed) {
            await(task, untilNs, timeoutMs);
        }
        requireOpen();
        request = sent;
        replied = false;
        byte[] bytes = (sent.text + "\n").getBytes(StandardCharsets.UTF_8);
        requestBytes = bytes.length;
        process.scheduler().runtime().trace().bytes(process.name(), task.name(), "sends SQL", bytes, 0, bytes.length);
        if (calls.onSent(sent, task.label())) {
            stream.write(bytes, 0, bytes.length);
        } else {
            drop();
        }
        while (!replied) {
            await(task, untilNs, timeoutMs);
        }
        established = true;
        request = null;
        wakeWaiters();
        if (sent.failure instanceof SQLException refused) {
            refused.fillInStackTrace(); // the caller's stack instead of the server's
            throw refused;
        } else if (sent.failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        return sent.result;
    }

    private void await(Task task, long untilNs, long timeoutMs) throws SQLException {
        requireOpen();
        if (closeCause != null) {
            throw fail(
                    switch (closeCause) {
                        case END_OF_STREAM -> "was closed by the server";
                        case TIMED_OUT -> "timed out";
                        default -> established ? "was reset" : "was refused";
                    });
        } else if (process.scheduler().nowNs() >= untilNs) {
            throw fail("timed out after " + timeoutMs + " ms");
        }
        boolean interrupted = Thread.interrupted();
        waiters.add(task);
        try {
            task.block(untilNs);
        } finally {
            waiters.remove(task);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private SQLException fail(String predicate) {
        close();
        return new SQLNonTransientConnectionException(
                "The connection to the database " + predicate, established ? FAILED : NOT_ESTABLISHED);
    }

    void requireOpen() throws SQLException {
        if (closed) {
            throw new SQLNonTransientConnectionException("The connection to the database is closed", CLOSED);
        }
    }

    boolean isClosed() {
        return closed;
    }

    void afterClose(Runnable action) {
        afterClose = action;
    }

    void onCancel(Consumer<Request> action) {
        onCancel = action;
    }

    /** Makes a request fail, unless it has completed. */
    void cancel(Request sent) {
        sent.cancelled = true;
        onCancel.accept(sent);
    }

    /** Closes without waiting. The server rolls back when the close reaches it. */
    void close() {
        if (!closed) {
            closed = true;
            links.open.remove(this);
            database.stopExpecting(number);
            stream.close();
            calls.onEnded();
            afterClose.run();
            wakeWaiters();
        }
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        if (calls.onReply(request())) {
            replied = true;
            wakeWaiters();
        } else {
            drop();
        }
    }

    private void drop() {
        stream.reset();
        onClose(stream, calls.dropCause());
    }

    @Override
    public void onClose(Stream from, CloseCause cause) {
        closeCause = cause;
        calls.onEnded();
        wakeWaiters();
    }

    private void wakeWaiters() {
        waiters.forEach(Task::wake);
    }
}
