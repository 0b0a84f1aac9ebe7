package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.outbox.CentralStream.RejectedException;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.site.events.DeliveredCopies;
import io.clusterjar.engine.site.events.EventBacklog;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events that one node stores beside its keys. Used by one thread, except for {@link #size} and {@link #hasEvents}. */
public final class KeyQueue implements AutoCloseable {
    private static final long CONFIRM_MS = 2000;
    private static final Duration TIMEOUT = Duration.ofMillis(CONFIRM_MS + 1000);

    /** A slot that is moving fails its calls, and is left to its next master. Deleting must work on a full heap. */
    private static final String FLAGS = "#!lua flags=allow-cross-slot-keys,allow-oom\n";

    /** Returns keys and entries in turn. */
    private static final String READ = FLAGS
            + """
            local found, bytes = {}, 0
            for _, key in ipairs(ARGV) do
              local index = 0
              while #found < 2 * MAX_EVENTS and bytes < MAX_BYTES do
                local entry = redis.pcall('LINDEX', key, index)
                if type(entry) ~= 'string' then break end
                found[#found + 1] = key
                found[#found + 1] = entry
                index, bytes = index + 1, bytes + #entry
              end
            end
            return found
            """.replace("MAX_EVENTS", Integer.toString(Batch.MAX_EVENTS))
                    .replace("MAX_BYTES", Integer.toString(Batch.MAX_BYTES));

    /** Takes keys and IDs in turn, and returns the IDs of the events that it has deleted. */
    private static final String REMOVE = FLAGS + """
            local removed = {}
            for i = 1, #ARGV, 2 do
              local entry = redis.pcall('LINDEX', ARGV[i], 0)
              if type(entry) == 'string' and string.sub(entry, 2, 1 + #ARGV[i + 1]) == ARGV[i + 1] then
                redis.call('LPOP', ARGV[i])
                removed[#removed + 1] = ARGV[i + 1]
              end
            end
            return removed
            """;

    /** Takes a batch and keys, and returns 1 if it could write to one of them. See {@link DeliveredCopies}. */
    private static final String SHARE = FLAGS + """
            for i = 2, #ARGV do
              if redis.pcall('SET', ARGV[i], ARGV[1]).ok then return redis.call('DEL', ARGV[i]) end
            end
            return 0
            """;

    private final Server node;
    private final InProcessConnections connections;
    private final InProcessConnections counter;
    private volatile long size;
    private volatile boolean isOnReplica;
    private long averageBytes;

    public KeyQueue(Server node) {
        this.node = node;
        connections = InProcessConnections.administrative(node.deployment().launcher());
        counter = InProcessConnections.administrative(node.deployment().launcher());
    }

    /** Returns the number of events at the last {@link #refresh}, without those that were removed since. */
    long size() {
        return size;
    }

    /** Returns an estimate of their length, from the events that were read last. */
    long lengthBytes() {
        return size * averageBytes;
    }

    /** Counts the events, and returns some of their keys. */
    List<String> refresh() {
        EventBacklog backlog = count();
        size = backlog == null ? size : backlog.events();
        isOnReplica = backlog != null && size > 0 && backlog.keys().isEmpty();
        return backlog == null ? List.of() : backlog.keys();
    }

    /** Reports the events of a former master. Thread-safe. */
    List<String> problems() {
        return isOnReplica
                ? List.of(node.name() + ": is a replica with " + size
                        + " queued events, which only a master delivers. Start it as a master, or restore the backup"
                        + " that a full resync has moved them to")
                : List.of();
    }

    /** Returns true if the node has events now, or had some when it last answered. */
    boolean hasEvents() {
        EventBacklog backlog = count();
        return (backlog == null ? size : backlog.events()) > 0;
    }

    /** Like {@link #hasEvents}, without those of a replica, which health reports separately. */
    boolean hasEventsAsMaster() {
        EventBacklog backlog = count();
        return backlog == null ? size > 0 : !backlog.keys().isEmpty();
    }

    private @Nullable EventBacklog count() {
        Reply reply = ask(SiteRequest.EVENTS);
        return reply == null ? null : EventBacklog.parse(reply.text());
    }

    /** Returns null if the node is down, loading or busy, which the health already reports. Thread-safe. */
    private @Nullable Reply ask(SiteRequest request) {
        try {
            synchronized (counter) {
                Reply reply = new Reply(counter.call(node.managedNode(), TIMEOUT, request(request.command())));
                return reply.isError() ? null : reply;
            }
        } catch (IllegalStateException | UncheckedIOException stoppedOrBusy) {
            return null;
        }
    }

    /** Returns the oldest events of some lists, once a majority has them and their writes. */
    List<KeyEvent> read(List<String> keys) throws RejectedException {
        List<Reply> found = runConfirmed(READ, keys).elements();
        List<KeyEvent> events = new ArrayList<>();
        for (int i = 0; i < found.size(); i += 2) {
            events.add(KeyEvent.decode(
                    found.get(i).text(), Bytes.latin1(found.get(i + 1).text())));
        }
        if (!events.isEmpty()) {
            averageBytes = events.stream()
                            .mapToLong(event -> Event.lengthBytes(event.fields()))
                            .sum()
                    / events.size();
        }
        return events;
    }

    boolean isInSite() {
        return node.managedNode().definition().config().edge().siteCopies() > 0;
    }

    /** Passes the batch of some events to the replicas. Returns false if this node serves none of their slots. */
    boolean share(List<KeyEvent> events, DeliveredBatch batch) throws RejectedException {
        List<byte[]> command = EventQueue.words("EVAL", SHARE, "0");
        command.add(batch.encode());
        events.stream()
                .map(KeyEvent::key)
                .distinct()
                .forEach(key -> command.add(Bytes.latin1(key + DeliveredCopies.KEY_SUFFIX)));
        try {
            return require(new Reply(connections.call(node.managedNode(), TIMEOUT, command.toArray(byte[][]::new))))
                    .text()
                    .equals("1");
        } catch (IllegalStateException | UncheckedIOException e) {
            throw unconfirmed(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the batches that this node has received as a replica since the last call. */
    List<DeliveredBatch> takeShared() {
        Reply reply = isInSite() ? ask(SiteRequest.DELIVERED) : null;
        return reply == null
                ? List.of()
                : reply.elements().stream()
                        .map(batch -> DeliveredBatch.decode(Bytes.latin1(batch.text())))
                        .toList();
    }

    /** Deletes events, and returns the IDs of those that no later master of this shard can have. */
    List<String> remove(List<KeyEvent> events) throws RejectedException {
        List<String> arguments = new ArrayList<>();
        events.forEach(event -> arguments.addAll(List.of(event.key(), event.id())));
        List<String> removed = runConfirmed(REMOVE, arguments).elements().stream()
                .map(Reply::text)
                .toList();
        size = Math.max(0, size - removed.size());
        return removed;
    }

    private Reply runConfirmed(String script, List<String> arguments) throws RejectedException {
        List<String> command = new ArrayList<>(List.of("EVAL", script, "0"));
        command.addAll(arguments);
        try {
            Reply reply = require(new Reply(connections.callAndSend(
                    node.managedNode(),
                    TIMEOUT,
                    request(command),
                    request(SiteRequest.CONFIRM.command(CONFIRM_MS)),
                    first -> new Reply(first).isError())));
            require(new Reply(connections.receive(node.managedNode(), TIMEOUT)));
            return reply;
        } catch (IllegalStateException | UncheckedIOException e) {
            throw unconfirmed(String.valueOf(e.getMessage()));
        }
    }

    private Reply require(Reply reply) throws RejectedException {
        if (reply.isError()) {
            throw unconfirmed(reply.readableText());
        }
        return reply;
    }

    private RejectedException unconfirmed(String cause) {
        return new RejectedException(node.name() + " cannot confirm the writes of its events: " + cause);
    }

    private static byte[][] request(List<String> words) {
        return RequestArgs.utf8(words.toArray(String[]::new));
    }

    @Override
    public void close() {
        connections.close();
        synchronized (counter) {
            counter.close();
        }
    }
}
