package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.process.SimVirtualThread;
import io.clusterjar.agent.internal.process.Task;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The threads that are blocked in one socket. Used only by the thread that has control. */
final class Waiters {
    private final List<Task> tasks = new ArrayList<>();
    private final @Nullable Channel channel;

    /** Takes the channel that an interrupt of a waiting thread closes, or null if an interrupt does not end a wait. */
    Waiters(@Nullable Channel channel) {
        this.channel = channel;
    }

    void wakeAll() {
        tasks.forEach(Task::wake);
        tasks.clear();
    }

    /** Blocks until {@link #wakeAll}. Returns false if the deadline, in base time, has passed first. */
    boolean await(long untilNs) throws IOException {
        Task task = SocketOwner.caller();
        boolean interrupted = false;
        tasks.add(task);
        try {
            while (tasks.contains(task)) {
                if (task.process().scheduler().nowNs() >= untilNs) {
                    return false;
                }
                throwIfInterrupted();
                interrupted |= Thread.interrupted();
                task.block(untilNs);
                throwIfInterrupted();
            }
            return true;
        } finally {
            tasks.remove(task);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** An interrupt also ends the wait of a virtual thread in a plain socket, which {@code Socket} then closes. */
    private void throwIfInterrupted() throws IOException {
        closeIfInterrupted();
        if (Thread.currentThread() instanceof SimVirtualThread thread && thread.isInterrupted()) {
            throw new InterruptedIOException();
        }
    }

    /** Closes the channel, if there is one, as any blocking operation of an interrupted thread does. */
    void closeIfInterrupted() throws IOException {
        if (channel != null && Thread.currentThread().isInterrupted()) {
            channel.close();
            throw new ClosedByInterruptException();
        }
    }
}
