package io.clusterjar.edge.internal.machine;

import io.clusterjar.NodeState;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Restarts the nodes of a machine that have stopped, as a service manager restarts a server. A node restarts only once
 * its disk accepts writes or is merely full, and loads its AOF. The supervisor's thread sleeps while all nodes run.
 */
final class NodeSupervisor implements DeploymentListener, AutoCloseable {
    private static final String PROBE_FILE = "disk-probe.tmp";
    private static final int PROBE_BYTES = 4096;

    private final Machine machine;
    private final List<Supervised> nodes = new ArrayList<>();
    private final EdgeThread thread;
    private volatile boolean closed;

    /** One node. Only the supervisor's thread uses the fields, except for the volatile ones. */
    private static final class Supervised {
        final Server node;
        final Backoff backoff = new Backoff();
        volatile @Nullable String cause;
        /** True once the current stop has been counted. The runtime repeats a report that ran out of memory. */
        volatile boolean counted;

        long startedNs = System.nanoTime();
        boolean waiting;
        long dueNs;

        Supervised(Server node) {
            this.node = node;
        }
    }

    NodeSupervisor(Machine machine) {
        this.machine = machine;
        for (Server node : machine.nodes()) {
            nodes.add(new Supervised(node));
        }
        thread = machine.monitor().newThread("clusterjar-" + machine.name() + "-supervisor", this::run);
    }

    static NodeSupervisor start(Machine machine) {
        NodeSupervisor supervisor = new NodeSupervisor(machine);
        machine.deployment().launcher().lifecycle().addListener(supervisor);
        supervisor.thread.start();
        return supervisor;
    }

    Optional<String> stopCause(Server node) {
        for (Supervised each : nodes) {
            if (each.node == node && node.state() == NodeState.DOWN) {
                return Optional.ofNullable(each.cause);
            }
        }
        return Optional.empty();
    }

    @Override
    public void onChange(String name) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).node.state() == NodeState.DOWN) {
                thread.unpark();
            }
        }
    }

    @Override
    public void onFailure(String name, Throwable failure) {
        for (Supervised each : nodes) {
            if (each.node.name().equals(name)) {
                if (!each.counted) {
                    machine.monitor().liveness().onNodeStopped(name, failure, System.nanoTime());
                    each.counted = true;
                }
                each.cause = describe(failure);
            }
        }
    }

    private static String describe(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    private void run() throws InterruptedException {
        while (!closed) {
            long sleepNs = Long.MAX_VALUE;
            for (int i = 0; i < nodes.size(); i++) {
                sleepNs = Math.min(sleepNs, supervise(nodes.get(i)));
            }
            if (!closed) { // a restart may have consumed the wake-up of close()
                EdgeThread.park(sleepNs);
            }
        }
    }

    /** Restarts a node if that is due, and returns the time until it needs attention again. */
    private long supervise(Supervised each) {
        if (each.node.state() != NodeState.DOWN) {
            each.waiting = false;
            return Long.MAX_VALUE;
        }
        long nowNs = System.nanoTime();
        if (!each.waiting) {
            each.waiting = true;
            each.dueNs = nowNs + each.backoff.nextDelayNs(nowNs - each.startedNs);
        }
        if (each.dueNs - nowNs > 0) {
            return each.dueNs - nowNs;
        }
        each.waiting = false;
        restart(each);
        each.startedNs = System.nanoTime();
        return 0; // another node may have stopped meanwhile
    }

    /** Tries to restart every node at once. Tests call it instead of starting the thread. */
    void restartAll() {
        nodes.forEach(this::restart);
    }

    private void restart(Supervised each) {
        String previous = each.cause;
        try {
            probeDisk(machine.settings().directory().resolve(each.node.name()));
            each.cause = null;
            each.counted = false;
            each.node.restart();
        } catch (IOException | RuntimeException | Error e) {
            machine.monitor().liveness().checkLinkage(each.node.name(), e);
            String cause = describe(e);
            each.cause = cause;
            if (!closed && !cause.equals(previous)) {
                machine.monitor().warn(EdgeEvent.Type.RESTART_FAILED, each.node.name(), "cannot restart yet: " + cause);
            }
        }
    }

    /** Writes a file, because a node would stop again on a failing disk. On a full one, only a running node frees space. */
    private static void probeDisk(Path directory) throws IOException {
        Volume volume = FileDisk.volumeOf(directory);
        if (DiskBudget.Level.of(volume.freeBytes(), volume) == DiskBudget.Level.EXHAUSTED) {
            return;
        }
        byte[] bytes = new byte[PROBE_BYTES];
        ThreadLocalRandom.current().nextBytes(bytes); // a file system may compress zeros
        Path probe = directory.resolve(PROBE_FILE);
        try (FileChannel file = FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
                file.write(rest);
            }
            file.force(false);
        } catch (IOException e) {
            throw new IOException("cannot write to " + directory + ": " + e, e);
        } finally {
            if (Files.isRegularFile(probe)) {
                Files.delete(probe);
            }
        }
    }

    /** Stops the thread. It waits for a restart that is in progress. */
    @Override
    public void close() {
        closed = true;
        thread.unpark();
        thread.join();
    }
}
