package io.clusterjar.cluster;

import io.clusterjar.command.CommandError;
import io.clusterjar.gossip.BusCodec;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.time.Clock;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node's links to the others of its cluster, and what an operator does to them. Used on the node's own thread. */
public final class BusLinks {
    /** No type of packets. */
    static final int NO_TYPE = -1;

    /** Deferred events are handled early when there are this many, so that they cannot fill the heap. */
    private static final int MAX_DEFERRED_EVENTS = 10_000;

    private final ClusterAgent agent;
    private final Clock clock;
    private final Set<StreamLink> links = new LinkedHashSet<>();
    /** Bus events that arrived while a script blocked the node. */
    private final Queue<Runnable> deferred = new ArrayDeque<>();

    private boolean cronDeferred;
    private int droppedType = NO_TYPE;

    BusLinks(ClusterAgent agent, Clock clock) {
        this.agent = agent;
        this.clock = clock;
    }

    /** A link to {@code node}, or from a node that is not known yet when that is null. */
    StreamLink open(@Nullable KnownNode node) {
        StreamLink link = new StreamLink(agent, clock, node);
        links.add(link);
        return link;
    }

    void forget(StreamLink link) {
        links.remove(link);
    }

    /** Ends all without a word to the brain. */
    void drop() {
        for (StreamLink link : List.copyOf(links)) {
            link.drop();
        }
        links.clear();
        deferred.clear();
        cronDeferred = false;
    }

    /**
     * Returns true if bus events have to wait. As in Redis, a node is silent on the bus until its script ends or
     * becomes busy, so other nodes fail it over if that takes longer than the node timeout.
     */
    boolean isDeferring() {
        return !deferred.isEmpty() || agent.host().isBlocked();
    }

    /** Queues {@code event} until the node is no longer blocked. */
    void defer(Runnable event) {
        if (deferred.isEmpty()) {
            agent.host().afterBlock(this::runDeferred);
        }
        deferred.add(event);
        if (deferred.size() >= MAX_DEFERRED_EVENTS) {
            runDeferred();
        }
    }

    /** Returns true if the cluster cron has to wait. It then runs once, after the deferred events. */
    boolean defersCron() {
        if (!isDeferring()) {
            return false;
        }
        if (!cronDeferred) {
            cronDeferred = true;
            defer(() -> {}); // schedules runDeferred even if no packet arrives
        }
        return true;
    }

    private void runDeferred() {
        for (Runnable event = deferred.poll(); event != null; event = deferred.poll()) {
            event.run();
        }
        if (cronDeferred) {
            cronDeferred = false;
            agent.runCron();
        }
    }

    /** Packets of that type are lost from now on; of none when it is negative. */
    public void dropPackets(int type) {
        droppedType = type;
    }

    boolean drops(byte[] packet, int offset) {
        return droppedType >= 0 && BusCodec.typeOf(packet, offset) == droppedType;
    }

    /**
     * Ends the link {@code to} a node, the one {@code from} it, or {@code all}.
     *
     * @throws CommandError when there is no such node or direction
     */
    public void kill(String nodeId, String direction) {
        KnownNode node = agent.state().lookup(nodeId);
        if (node == null) {
            throw new CommandError("ERR Unknown node " + nodeId);
        }
        if (!List.of("to", "from", "all").contains(direction)) {
            throw new CommandError("ERR Unknown direction " + direction);
        }
        for (StreamLink link : List.copyOf(links)) {
            if (link.node() == node && (direction.equals("all") || link.inbound() == direction.equals("from"))) {
                link.drop();
                agent.brain().onClosed(link, clock.nowMs());
                forget(link);
            }
        }
    }
}
