package io.clusterjar.runtime.os;

import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.virtualnet.StreamOwner;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** A node as seen by its real sockets. Used on its loop or at a safepoint. */
public interface SocketOwner extends StreamOwner {
    Poller poller();

    /** Returns the endpoint of the node that connects from this source address, or null for a client. */
    @Nullable
    String endpointOfSource(String host);

    /** Returns the resolver for outgoing connections, or null if the loop resolves names itself, as Redis does. */
    @Nullable
    NameResolver names();

    /** Returns the local address of outgoing connections, or null to let the operating system select it. */
    @Nullable
    InetAddress sourceAddress();

    boolean isAlive();

    /** Returns true if the node is paused or asleep. */
    boolean isSuspended();

    /** Returns true if the node is asleep, paused or not. Its latest output has then not been sent. */
    boolean isAsleep();

    /** Returns true if an event may be handled directly, without {@link #deliver}. */
    boolean isReady();

    /**
     * Applies the replication data that was sent before a request that has just been read.
     *
     * @return false if more may be on its way, so that the request must use {@link #whenCaughtUp}
     */
    boolean catchUp();

    /** Runs {@code task} on the loop once the replication data sent so far has arrived, even if the node has died. */
    void whenCaughtUp(Runnable task);

    /** Marks the node as having work at the end of this iteration. */
    void markDirty();

    /** Terminates the node at the end of the iteration, after an unexpected exception. */
    void fail(Throwable cause);
}
