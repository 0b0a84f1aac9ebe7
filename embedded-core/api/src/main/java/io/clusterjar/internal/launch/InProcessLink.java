package io.clusterjar.internal.launch;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.RuntimeClosedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An in-process connection on which neither a request nor a reply stops the node. It is exempt from ACL rules and
 * {@code rename-command}. Used by one thread at a time, which receives all replies before it sends again.
 */
public final class InProcessLink {
    private final Launcher launcher;
    private final ManagedNode node;
    private final NodeHost host;
    private final InProcessStream stream;
    private final Runnable onChange;
    private final RespWriter requests = new RespWriter();
    private final Runnable delivery = this::deliver;
    /** True if the node's loop cannot send the replies, because the caller has stopped it, as in a condition. */
    private boolean endsIteration;

    private volatile boolean delivered;
    private volatile @Nullable Throwable failure;

    /**
     * Connects to a node.
     *
     * @param onChange runs on the node's thread when a reply may have arrived, or the link has ended
     * @throws IllegalStateException if the node is not running
     */
    public InProcessLink(Launcher launcher, ManagedNode node, Runnable onChange) {
        this.launcher = launcher;
        this.node = node;
        this.onChange = onChange;
        host = node.host();
        stream = launcher.runtime().call(host, () -> {
            if (node.host() != host) {
                throw new IllegalStateException(node.name() + " has restarted");
            }
            InProcessStream opened = node.connectLocally(true);
            opened.onChange(onChange);
            return opened;
        });
    }

    /** Passes commands to the node, which reads them in one iteration. */
    public void send(List<byte[][]> commands) {
        delivered = false;
        for (byte[][] command : commands) {
            requests.array(command.length);
            for (byte[] word : command) {
                requests.bulk(word);
            }
        }
        endsIteration = !launcher.runtime().canBlock();
        launcher.runtime().submit(host, delivery);
    }

    private void deliver() {
        try {
            if (stream.isOpen()) {
                delivered = true;
                launcher.lifecycle().callOnNode(node, () -> {
                    stream.send(requests);
                    if (endsIteration) {
                        node.running().endIteration();
                    }
                    return null;
                });
            }
        } catch (RuntimeException | Error e) {
            failure = e;
            onChange.run();
        } finally {
            requests.truncate(0);
        }
    }

    /** Returns the next reply, or null. Push messages are skipped. */
    public @Nullable RespValue poll() {
        RespValue reply = stream.poll();
        while (reply instanceof RespValue.Push) {
            reply = stream.poll();
        }
        return reply;
    }

    /** Returns what the node has thrown during the last commands, or null. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Returns true if no further reply can arrive. */
    public boolean hasEnded() {
        return failure != null || stream.hasEnded();
    }

    /** Returns false if the node has not read the last commands. That is final once the link has ended. */
    public boolean wasDelivered() {
        return delivered;
    }

    /** Closes the link. The node drops the commands that it has yet to execute. */
    public void close() {
        try {
            launcher.runtime().submit(host, () -> {
                if (host.isAlive()) {
                    stream.disconnect();
                }
            });
        } catch (RuntimeClosedException _) {
            assert launcher.runtime().isClosed(); // which has closed every connection
        }
    }
}
