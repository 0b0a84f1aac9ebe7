package io.clusterjar.runtime.simthread;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import java.util.function.BooleanSupplier;

/** The virtual-time runtime as seen by simulated threads and clients. Used only by the thread that has control. */
public interface SimThreadRuntime {
    NetworkLoop loop();

    /** Returns the base time. */
    long nowNs();

    /**
     * Checks that the caller may use the runtime.
     *
     * @throws IllegalStateException if it is closed, or another thread has control
     */
    void requireOpen();

    /**
     * Returns true if the runtime's thread may advance the clock, which it must not do from a task, callback or
     * condition.
     */
    boolean canAdvance();

    /** Advances by {@code durationNs} or until {@code condition} holds. Returns true if it held. */
    boolean advance(long durationNs, BooleanSupplier condition);

    /** Returns true if a node listens on the address, or did so before it stopped. */
    boolean isSimulated(Address address);

    /** Starts a client process at a network endpoint. */
    Host start(String endpoint);

    /** The ports of a client process. */
    interface Host {
        boolean isAlive();

        Net net();

        Timers timers();
    }
}
