package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** One connection to each node, and a clock. Used by one thread. */
public interface NodeCalls {
    /** Returns the nodes that are known at the start, all of the same machine or site. */
    List<Address> seeds();

    /** Sends a command, and returns its reply, which can be an error. An exception closes the connection. */
    Reply call(Address node, Duration timeout, byte[]... command) throws IOException;

    /** Returns a monotonic time. */
    long nowMs();

    void sleep(long durationMs) throws InterruptedException;
}
