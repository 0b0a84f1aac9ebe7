package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Transport.NotSentException;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link SiteCommand} on the masters of a site. A result counts only if the same masters have served all slots
 * before and after it, and no slot was moving. Used by one thread at a time.
 */
final class AllShards {
    /** A cursor of the site has the master's own cursor, the master's index, and a hash of the layout. */
    private static final int CURSOR_BITS = 40;

    private static final int INDEX_BITS = 6;
    private static final int HASH_BITS = 17;

    private static final byte[][] STATUS =
            RequestArgs.utf8(SiteRequest.STATUS.command(SlotStatus.ARGUMENT).toArray(String[]::new));

    /** The masters in the order of their slots, each with a text that a failover, restart or resize changes. */
    private record Layout(List<Target> masters, List<String> states) {}

    private final LocalNodes nodes;
    private final Connections connections;

    AllShards(LocalNodes nodes, Connections connections) {
        this.nodes = nodes;
        this.connections = connections;
    }

    /**
     * Makes one attempt.
     *
     * @param waitFor the acknowledgements of a write, or null
     * @throws NotSentException if the caller can repeat it
     */
    RespValue attempt(SiteCommand kind, byte[][] command, @Nullable CallOptions waitFor) throws IOException {
        List<Reply> replies = new ArrayList<>();
        boolean written = false;
        try {
            Layout layout = readLayout();
            if (kind == SiteCommand.SCAN) {
                replies.add(scan(layout, command));
            }
            for (Target master : kind == SiteCommand.SCAN ? List.<Target>of() : layout.masters()) {
                boolean onlyConfirms = kind == SiteCommand.FORWARDED_WRITE && !replies.isEmpty();
                if (onlyConfirms && (waitFor == null || !waitFor.majority())) {
                    break;
                }
                written = !kind.isRepeatable();
                replies.add(call(master, onlyConfirms ? RequestArgs.utf8("PING") : command, waitFor));
            }
            if (!readLayout().equals(layout)) {
                throw new IOException("a master has changed, or slots have moved");
            }
            return kind.combine(replies);
        } catch (IOException e) {
            if (!written || (replies.isEmpty() && e instanceof NotSentException)) {
                throw new NotSentException(String.valueOf(e.getMessage()), e);
            }
            throw new IOException("it may have changed only some shards: " + e.getMessage(), e);
        }
    }

    private Reply call(Target master, byte[][] command, @Nullable CallOptions waitFor) throws IOException {
        Reply reply = connections.exchange(master, command, waitFor);
        if (Call.isTransient(reply) || reply.isError("READONLY")) {
            throw new NotSentException(master + " replied " + reply.readableText(), null);
        }
        return reply;
    }

    /** Starts again at the first master if the layout has changed. {@code SCAN} may return a key twice. */
    private Reply scan(Layout layout, byte[][] command) throws IOException {
        long hash = Integer.toUnsignedLong(layout.states().hashCode()) % ((1 << HASH_BITS) - 1) + 1;
        long cursor = Long.parseUnsignedLong(Bytes.text(command[1]));
        int index = (int) (cursor >>> CURSOR_BITS) & ((1 << INDEX_BITS) - 1);
        boolean continues = cursor >>> (CURSOR_BITS + INDEX_BITS) == hash
                && index < layout.masters().size();
        index = continues ? index : 0;
        byte[][] own = command.clone();
        own[1] = Bytes.decimal(continues ? cursor & ((1L << CURSOR_BITS) - 1) : 0);
        Reply reply = call(layout.masters().get(index), own, null);
        if (reply.isError()) {
            return reply;
        }
        long next = Long.parseUnsignedLong(reply.at(0).text());
        if (next >>> CURSOR_BITS != 0) {
            return new Reply(new RespValue.ErrorReply("ERR A master has too many keys for a SCAN of the whole site"));
        }
        index += next == 0 ? 1 : 0;
        next = index == layout.masters().size() ? 0 : (hash << INDEX_BITS | index) << CURSOR_BITS | next;
        return new Reply(new RespValue.Array(
                List.of(new RespValue.Bulk(Bytes.decimal(next)), reply.at(1).value())));
    }

    private Layout readLayout() throws IOException {
        List<Target> running = nodes.running();
        Target.Local seed = running.isEmpty() ? nodes.first() : (Target.Local) running.getFirst();
        List<ClusterNodesEntry> owners = ClusterNodesEntry.parseAll(
                        seed.node().address().connectable(), require(seed, RequestArgs.utf8("CLUSTER", "NODES")))
                .stream()
                .filter(node -> !node.slots().isEmpty())
                .sorted(Comparator.comparingInt(node -> node.slots().getFirst().first()))
                .toList();
        Layout layout = new Layout(new ArrayList<>(), new ArrayList<>());
        SlotSet served = new SlotSet();
        for (ClusterNodesEntry owner : owners) {
            Target master = owner.hasFlag("myself")
                    ? seed
                    : connections.nodeAt(owner.address().host(), owner.address().port(), seed);
            layout.masters().add(master);
            layout.states().add(readState(master, owner, served));
        }
        if (served.count() < Slots.COUNT) {
            throw new IOException("some slots have no master");
        }
        return layout;
    }

    /** Adds the slots of a master to {@code served}. Those of a real server are taken from gossip. */
    private String readState(Target master, ClusterNodesEntry owner, SlotSet served) throws IOException {
        SlotSet slots = SlotSet.of(owner.slots().toArray(SlotSpan[]::new));
        String state = owner.id() + " " + owner.epoch();
        Reply reply = connections.exchange(master, STATUS, null);
        if (!reply.isError()) {
            CopyStatus status = CopyStatus.parse(reply.text());
            SlotStatus moves = SlotStatus.parse(reply.text());
            SlotRecord record = moves.record();
            if (status.state() != CopyStatus.State.ACTIVE
                    || !owner.id().startsWith(status.ballot().master())) {
                throw new IOException(master + " is not a serving master");
            } else if (!moves.unfinished().isEmpty() || (record != null && record.move() != null)) {
                throw new IOException("slots of " + master + " are moving");
            }
            slots = record == null ? slots : record.owned();
            state = status.ballot().toString();
        } else if (!reply.text().startsWith(SiteRequest.UNSUPPORTED)) {
            throw new IOException(master + " replied " + reply.readableText());
        }
        served.addAll(slots);
        return state + " " + SlotRecord.format(slots);
    }

    private String require(Target node, byte[][] command) throws IOException {
        Reply reply = connections.exchange(node, command, null);
        if (reply.isError()) {
            throw new IOException(node + " replied " + reply.readableText());
        }
        return reply.text();
    }
}
