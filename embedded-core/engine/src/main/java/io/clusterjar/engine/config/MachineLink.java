package io.clusterjar.engine.config;

import io.clusterjar.engine.port.disk.DiskBudget;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The reference from the nodes of an edge machine to that machine, which is created after they have loaded their data.
 * It is part of their configuration, so that a restarted node keeps it. Thread-safe.
 */
public final class MachineLink {
    /** The operations of a machine. Nodes call them on their event loop, so they must not block. */
    public interface Handler {
        /** Returns the state of the machine, as names and values in turn. */
        List<String> status();

        /**
         * Starts adding an event to the outbox. If the result is cancelled before its turn, the event is dropped.
         *
         * @return completes once the event is fsynced, or fails with a message for the client
         */
        Future<?> addEvent(List<byte[]> fields);
    }

    private final DiskBudget diskBudget;
    private volatile @Nullable Handler handler;
    private volatile String announcedIp = "";
    private volatile boolean defersFreePort;

    public MachineLink() {
        this(new DiskBudget());
    }

    public MachineLink(DiskBudget diskBudget) {
        this.diskBudget = diskBudget;
    }

    public DiskBudget diskBudget() {
        return diskBudget;
    }

    /** Makes a node that starts without a port open none, instead of a free one. Setting the parameter opens it. */
    public void deferFreePort() {
        defersFreePort = true;
    }

    public boolean defersFreePort() {
        return defersFreePort;
    }

    /** Sets the IP address that nodes without {@code cluster-announce-ip} announce, or an empty string for none. */
    public void announce(String ip) {
        announcedIp = ip;
    }

    public String announcedIp() {
        return announcedIp;
    }

    public void attach(Handler machine) {
        handler = machine;
    }

    /** Returns null while the machine starts. */
    public @Nullable Handler handler() {
        return handler;
    }
}
