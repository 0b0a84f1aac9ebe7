package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.runtime.Uninterruptibly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The thread that stores the events of {@code add}, so that concurrent calls share an fsync. An interrupt of a caller
 * does not reach it, and thus cannot make an outcome unknown. Thread-safe.
 */
final class GroupWriter implements AutoCloseable {
    private record Addition(List<byte[]> fields, CompletableFuture<Optional<RuntimeException>> outcome) {}

    private final EventQueue queue;
    private final EdgeThread thread;

    // Guarded by this. Each caller waits for its addition, which bounds the queue.
    private final Deque<Addition> waiting = new ArrayDeque<>();
    private boolean closed;

    GroupWriter(EventQueue queue, Monitor monitor) {
        this.queue = queue;
        thread = monitor.newThread("clusterjar-outbox-writer", this::run);
    }

    /** Appends an event, and returns when it is on disk. Throws as {@link EventQueue#addAll} reports. */
    void add(List<byte[]> fields) {
        Addition addition = new Addition(fields, new CompletableFuture<>());
        synchronized (this) {
            if (closed) {
                throw new ClusterjarException("The outbox is closed");
            }
            thread.start();
            waiting.add(addition);
            notifyAll();
        }
        Optional<RuntimeException> failure = addition.outcome().join();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private void run() {
        for (List<Addition> group = take(); !group.isEmpty(); group = take()) {
            try {
                Map<Integer, RuntimeException> failures =
                        queue.addAll(group.stream().map(Addition::fields).toList());
                for (int i = 0; i < group.size(); i++) {
                    group.get(i).outcome().complete(Optional.ofNullable(failures.get(i)));
                }
            } catch (Error e) { // the end of this thread would leave all callers waiting
                thread.onHandled(e);
                var unknown = new UncheckedIOException(e + ". The event may still be delivered", new IOException(e));
                group.forEach(addition -> addition.outcome().complete(Optional.of(unknown)));
            }
        }
    }

    /** Returns at most one batch of events, or none once the writer is closed and has stored all. */
    private synchronized List<Addition> take() {
        Uninterruptibly.await(() -> {
            while (waiting.isEmpty() && !closed) {
                wait();
            }
        });
        var _ = Thread.interrupted(); // it would abandon the reply to a write
        List<Addition> group = new ArrayList<>();
        for (long bytes = 0; !waiting.isEmpty() && group.size() < Batch.MAX_EVENTS && bytes < Batch.MAX_BYTES; ) {
            group.add(waiting.element());
            bytes += Event.lengthBytes(waiting.remove().fields());
        }
        return group;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        thread.join();
    }
}
