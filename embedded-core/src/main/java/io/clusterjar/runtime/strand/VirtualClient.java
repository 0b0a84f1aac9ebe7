package io.clusterjar.runtime.strand;

import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.time.Timers;
import java.net.Socket;

/**
 * A client process in virtual time. It connects to nodes over the virtual network from the endpoint
 * {@code client:name}, which faults can target. Used only by the thread that has control.
 */
public final class VirtualClient {
    private static final String PREFIX = "client:";

    private final StrandWorld world;
    private final Strands strands;
    private final String name;
    private StrandWorld.Host process;

    public VirtualClient(StrandWorld world, Strands strands, String name) {
        this.world = world;
        this.strands = strands;
        this.name = name;
        this.process = world.start(PREFIX + name);
    }

    public String name() {
        return name;
    }

    public String endpoint() {
        return PREFIX + name;
    }

    public Strands strands() {
        return strands;
    }

    /** Returns the base time. */
    public long nowNs() {
        return world.nowNs();
    }

    public Timers timers() {
        return process().timers();
    }

    /** Opens a stream to a node. The handler is called in event order, never inside this call. */
    public Stream connect(Address to, StreamHandler handler) {
        return process().net().connect(Door.ofClients(to), handler);
    }

    /** Runs {@code task} at the current instant, after the work that is already due. */
    public void later(Runnable task) {
        process().later(task);
    }

    /** Returns an unconnected {@link VirtualSocket} for blocking code. */
    public Socket socket() {
        return VirtualSocket.of(this);
    }

    /** Returns the process, restarting it if it has died. */
    private StrandWorld.Host process() {
        world.requireOpen();
        if (!process.isAlive()) {
            process = world.start(PREFIX + name);
        }
        return process;
    }

    @Override
    public String toString() {
        return endpoint();
    }
}
