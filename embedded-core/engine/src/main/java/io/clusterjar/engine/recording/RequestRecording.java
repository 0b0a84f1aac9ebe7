package io.clusterjar.engine.recording;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The recorded requests and the replication history of a deployment, in less than 4 MB. The three rings take 3.4 MB of
 * that, and every table has a limit. Thread-safe; reading and clearing need a safepoint.
 */
public final class RequestRecording {
    static final int WRITE_CHUNKS = 600;
    static final int OTHER_CHUNKS = 200;
    static final int OUTLINE_CHUNKS = 32;
    /** The number of client labels. Further clients are labelled by their endpoints, or else as "other". */
    static final int MAX_CLIENTS = 512;
    /** The number of closed connections whose replies had not all been delivered. */
    static final int MAX_CLOSED = 512;

    private static final int MAX_NAMED_CLIENTS = 384;
    private static final int MAX_NAME_CHARS = 48;
    private static final int MAX_EXPORTS = 16;
    private static final String VIEW_PREFIX = "client:";
    /** The endpoints of clients without a view. */
    private static final List<String> SHARED_ENDPOINTS = List.of("client:clients", "client:in-jvm");

    private record ConnectionId(String node, int connection) {}

    private record Export(SlotSet slots, Position position) {}

    private final LongSupplier nowNs;
    private final BooleanSupplier closed;
    private final Predicate<String> isServer;
    private final Lineage lineage = new Lineage();
    private final ErrorTally errors = new ErrorTally();
    private final EvictedWrites evicted = new EvictedWrites();
    private final ChunkPool writes = new ChunkPool(WRITE_CHUNKS, evicted);
    private final ChunkPool others = new ChunkPool(OTHER_CHUNKS, null);
    private final ChunkPool outlines = new ChunkPool(OUTLINE_CHUNKS, null);
    private final Map<String, NodeRecorder> nodes = new LinkedHashMap<>();
    private final List<CommandSpec> commands = new ArrayList<>();
    private final Map<String, Integer> commandIndexes = new HashMap<>();
    private final List<String> clients = new ArrayList<>(List.of("other"));
    private final Map<String, Integer> clientIndexes = new HashMap<>();
    private final Map<ConnectionId, ReplyProgress> closedConnections = new LinkedHashMap<>();
    private final ArrayDeque<Export> exports = new ArrayDeque<>();
    private long forgottenReplyNs = Long.MIN_VALUE;
    private long lastMove;
    private long lastLocalWrite;

    /**
     * Creates an empty recording.
     *
     * @param nowNs the deployment's base time
     * @param closed returns true once the deployment is closing, after which stopping a node discards nothing
     * @param isServer tests whether an endpoint is a node or sentinel, whose requests are not recorded
     */
    public RequestRecording(LongSupplier nowNs, BooleanSupplier closed, Predicate<String> isServer) {
        this.nowNs = nowNs;
        this.closed = closed;
        this.isServer = isServer;
    }

    /** Returns the recorder of a node, and creates it if necessary. */
    public synchronized NodeRecorder node(String name) {
        NodeRecorder recorder = nodes.get(name);
        if (recorder == null) {
            recorder = new NodeRecorder(this, name, writes, others, outlines);
            nodes.put(name, recorder);
        }
        return recorder;
    }

    synchronized @Nullable NodeRecorder find(String name) {
        return nodes.get(name);
    }

    /** Returns the cluster node with a node ID, or null if it is outside the deployment. */
    synchronized @Nullable ClusterRole findClusterNode(String id) {
        for (NodeRecorder node : nodes.values()) {
            if (node.clusterRole().hasId(id)) {
                return node.clusterRole();
            }
        }
        return null;
    }

    synchronized List<ClusterRole> clusterRoles() {
        return nodes.values().stream().map(NodeRecorder::clusterRole).toList();
    }

    public long nowNs() {
        return nowNs.getAsLong();
    }

    boolean isClosed() {
        return closed.getAsBoolean();
    }

    public boolean isServer(String endpoint) {
        return isServer.test(endpoint);
    }

    public Lineage lineage() {
        return lineage;
    }

    public ErrorTally errors() {
        return errors;
    }

    // ---- tables

    /** Returns the positive index under which records name a command. */
    public synchronized int commandIndex(CommandSpec spec) {
        Integer index = commandIndexes.get(spec.name());
        if (index == null) {
            commands.add(spec);
            index = commands.size();
            commandIndexes.put(spec.name(), index);
        }
        return index;
    }

    synchronized @Nullable CommandSpec command(int index) {
        return index == 0 ? null : commands.get(index - 1);
    }

    synchronized int clientIndex(String endpoint, String name) {
        boolean isView = endpoint.startsWith(VIEW_PREFIX) && !SHARED_ENDPOINTS.contains(endpoint);
        int named = isView || name.isEmpty()
                ? 0
                : indexOf(name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)), MAX_NAMED_CLIENTS);
        return named != 0
                ? named
                : indexOf(
                        endpoint.startsWith(VIEW_PREFIX) ? endpoint.substring(VIEW_PREFIX.length()) : endpoint,
                        MAX_CLIENTS);
    }

    private int indexOf(String label, int limit) {
        if (clients.size() < limit && clientIndexes.putIfAbsent(label, clients.size()) == null) {
            clients.add(label);
        }
        return clientIndexes.getOrDefault(label, 0);
    }

    synchronized String client(int index) {
        return clients.get(index);
    }

    synchronized void addClosed(String node, ReplyProgress progress) {
        if (closedConnections.size() == MAX_CLOSED) {
            Iterator<ReplyProgress> all = closedConnections.values().iterator();
            ReplyProgress oldest = all.next();
            all.remove();
            if (oldest.lastWriteEndBytes > 0 && oldest.deliveredBytes() < oldest.lastWriteEndBytes) {
                forgottenReplyNs = Math.max(forgottenReplyNs, oldest.lastWriteNs);
            }
        }
        closedConnections.put(new ConnectionId(node, progress.connection), progress);
    }

    /** Returns how much output of a connection has reached its client. One that is not listed received all. */
    synchronized long deliveredBytes(String node, int connection) {
        ReplyProgress progress = node(node).connection(connection);
        if (progress == null) {
            progress = closedConnections.get(new ConnectionId(node, connection));
        }
        return progress == null ? Long.MAX_VALUE : progress.deliveredBytes();
    }

    /** Returns when a connection with undelivered replies closed, or {@link RecordedRequest#OPEN}. */
    synchronized long closedNs(String node, int connection) {
        ReplyProgress progress = closedConnections.get(new ConnectionId(node, connection));
        return progress == null ? RecordedRequest.OPEN : progress.closedNs;
    }

    synchronized long nextLocalWrite() {
        return ++lastLocalWrite;
    }

    synchronized long nextMove() {
        return ++lastMove;
    }

    synchronized void addExport(SlotSet slots, Position position) {
        if (exports.size() == MAX_EXPORTS) {
            exports.removeLast();
        }
        exports.addFirst(new Export(new SlotSet(slots), position));
    }

    synchronized Position exportOf(SlotSet slots) {
        for (Export export : exports) {
            if (export.slots.equals(slots)) {
                return export.position;
            }
        }
        return Position.UNKNOWN;
    }

    // ---- reading

    /** Decodes the writes and migration steps and, if {@code all} is set, the other requests. */
    public synchronized RecordReader read(boolean all) {
        nodes.values().forEach(NodeRecorder::publish);
        List<ChunkPool.Chunk> chunks = writes.chunks();
        if (all) {
            chunks.addAll(others.chunks());
        }
        return new RecordReader(this, chunks, _ -> true);
    }

    /**
     * Returns the latest scripts and transactions that changed data, oldest first. Each follows its first write of each
     * command.
     */
    public synchronized List<RecordedRequest> readOutlines() {
        nodes.values().forEach(NodeRecorder::publish);
        return new RecordReader(this, outlines.chunks(), _ -> true).requests();
    }

    /** Starts to keep the writes that the ring evicts, for as long as the caller refers to the result. */
    public WriteArchive archiveWrites() {
        lineage.extendLimits();
        return writes.archive(nowNs);
    }

    /** Decodes the migration steps and the selected writes, both of an archive and of the ring. */
    public synchronized RecordReader read(WriteArchive archive, Predicate<RecordedRequest> selected) {
        nodes.values().forEach(NodeRecorder::publish);
        List<ChunkPool.Chunk> chunks = new ArrayList<>(archive.chunks);
        chunks.addAll(writes.chunks());
        return new RecordReader(this, chunks, selected);
    }

    /** Returns the outcomes of the writes of each client that has sent one, in the order of the first requests. */
    public synchronized Map<String, WriteTally> writeTallies() {
        List<WriteTally> sums = clients.stream().map(_ -> new WriteTally()).toList();
        UndeliveredWrites undelivered = new UndeliveredWrites();
        for (NodeRecorder node : nodes.values()) {
            node.publish();
            node.addTallies(sums, undelivered);
        }
        closedConnections.forEach((id, progress) -> undelivered.inspect(id.node, progress));
        undelivered.reclassify(writes.chunks(), sums);
        Map<String, WriteTally> byClient = new LinkedHashMap<>();
        for (int i = 0; i < sums.size(); i++) {
            if (!sums.get(i).isEmpty()) { // a client may be named like the overflow label
                byClient.computeIfAbsent(clients.get(i), _ -> new WriteTally()).add(sums.get(i));
            }
        }
        return byClient;
    }

    /** Returns the time up to which the fate of a write is unknown, because later records have been evicted. */
    public synchronized long horizonNs() {
        return Math.max(forgottenReplyNs, writes.evictedMoveNs());
    }

    public EvictedWrites evicted() {
        return evicted;
    }

    public long evictedWrites() {
        return writes.evictedRequests();
    }

    public long evictedRequests() {
        return writes.evictedRequests() + others.evictedRequests();
    }

    /** Discards all requests and errors. */
    public synchronized void clear() {
        nodes.values().forEach(NodeRecorder::clear);
        writes.clear();
        evicted.clear();
        others.clear();
        outlines.clear();
        errors.clear();
        lineage.clearEvents();
        clients.subList(1, clients.size()).clear();
        clientIndexes.clear();
        closedConnections.clear();
        exports.clear();
        forgottenReplyNs = Long.MIN_VALUE;
    }
}
