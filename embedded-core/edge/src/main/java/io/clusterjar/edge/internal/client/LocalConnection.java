package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Transport.NotSentException;
import io.clusterjar.internal.launch.InProcessLink;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.runtime.RuntimeClosedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A connection to a node of this machine. The node wakes the caller when it sends a reply. */
final class LocalConnection implements NodeConnection {
    /** How long an interrupted caller still waits, so that it learns the outcome of a write that only needs an fsync. */
    private static final long INTERRUPT_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Waits waits;
    private final Semaphore events = new Semaphore(0);
    private final InProcessLink link;
    /** False while a reply needs no signal, as that of most reads. */
    private volatile boolean waiting;

    LocalConnection(Launcher launcher, Waits waits, Target.Local target) {
        this.waits = waits;
        link = new InProcessLink(launcher, target.node(), this::onChange);
    }

    private void onChange() {
        if (waiting) {
            events.release();
        }
    }

    @Override
    public boolean isUsable() {
        return !link.hasEnded();
    }

    @Override
    public void send(List<byte[][]> commands) throws NotSentException {
        try {
            link.send(commands);
        } catch (RuntimeClosedException e) {
            if (!link.wasDelivered()) {
                throw new NotSentException("the client is closed", e);
            }
        }
    }

    @Override
    public Reply receive(Duration timeout, BooleanSupplier replaced) throws IOException {
        RespValue reply = link.poll();
        return new Reply(reply != null ? reply : await(timeout));
    }

    private RespValue await(Duration timeout) throws IOException {
        long endNs = waits.nowNs() + timeout.toNanos();
        boolean interrupted = false;
        events.drainPermits();
        waiting = true;
        try {
            while (true) {
                boolean ended = link.hasEnded(); // read first: the last reply precedes the end
                RespValue reply = link.poll();
                long leftNs = endNs - waits.nowNs();
                if (reply != null) {
                    return reply;
                } else if (ended) {
                    throw endOfLink();
                } else if (leftNs <= 0) {
                    throw new IOException(
                            interrupted
                                    ? "interrupted while waiting for the reply"
                                    : "no reply within " + Durations.format(timeout));
                }
                try {
                    waits.acquire(events, leftNs);
                } catch (InterruptedException _) {
                    interrupted = true;
                    endNs -= Math.max(0, endNs - waits.nowNs() - INTERRUPT_GRACE_NS);
                }
            }
        } finally {
            waiting = false;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private IOException endOfLink() {
        Throwable failure = link.failure();
        if (failure instanceof Error error) {
            throw error;
        } else if (failure != null) {
            return new IOException(failure.getMessage(), failure);
        }
        String reason = "the connection was closed";
        return link.wasDelivered() ? new IOException(reason) : new NotSentException(reason, null);
    }

    @Override
    public void close() {
        link.close();
    }
}
