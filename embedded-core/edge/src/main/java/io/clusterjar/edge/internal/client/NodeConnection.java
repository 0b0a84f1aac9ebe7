package io.clusterjar.edge.internal.client;

import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Transport.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A blocking connection to one node. One caller at a time uses it. It must be closed after any exception. */
sealed interface NodeConnection permits LocalConnection, RemoteConnection {
    /** Returns false if a command would probably not reach the node. */
    boolean isUsable();

    /** Sends commands in one write, so that the node executes them in one iteration if they are small. */
    void send(List<byte[][]> commands) throws NotSentException;

    /**
     * Returns the next reply.
     *
     * @param replaced may be polled while no reply arrives; true ends the wait, because another node has taken over
     * @throws NotSentException if the node has received none of the last commands
     */
    Reply receive(Duration timeout, BooleanSupplier replaced) throws IOException;

    void close();
}
