package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.backup.NodeDescription;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one master, or of the node of a single machine.
 *
 * @param id the node ID, or an empty string on a single machine
 * @param term the term that the master serves
 * @param owned the slots that it serves; never modified
 * @param frozen the slots that it is moving away, and still has the keys of; never modified
 * @param moving true if it takes part in a move of slots
 * @param view its {@code CLUSTER NODES}
 */
record Master(
        Address address,
        NodeDescription description,
        String id,
        Ballot term,
        SlotSet owned,
        SlotSet frozen,
        boolean moving,
        List<ClusterNodesEntry> view) {
    private static final String RESIZING = "slots are being moved. Repeat the call after the resize";

    static NodeDescription describe(Requests requests, Address node) {
        String text = requests.send(node, TransferRequest.DESCRIBE).text();
        return parse(node, () -> NodeDescription.parse(text));
    }

    static List<ClusterNodesEntry> view(Requests requests, Address node) {
        String text = requests.ask(node, List.of("CLUSTER", "NODES"));
        return parse(node, () -> ClusterNodesEntry.parseAll(node, text));
    }

    static CopyStatus status(Requests requests, Address node) {
        String text = requests.ask(node, SiteRequest.STATUS.command());
        return parse(node, () -> CopyStatus.parse(text));
    }

    private static <T> T parse(Address node, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw TransferException.permanent(Requests.describe(node, "the reply is invalid: " + e.getMessage()));
        }
    }

    /** Reads a node. In a site, returns null for a master that belongs to no shard. */
    static @Nullable Master read(Requests requests, Address node) {
        NodeDescription description = describe(requests, node);
        SlotSet owned = new SlotSet();
        if (!description.clustered()) {
            owned.set(0, Slots.COUNT - 1);
            return new Master(node, description, "", Ballot.NONE, owned, new SlotSet(), false, List.of());
        }
        String text = requests.ask(node, SiteRequest.STATUS.command(SlotStatus.ARGUMENT));
        CopyStatus status = parse(node, () -> CopyStatus.parse(text));
        SlotStatus slots = parse(node, () -> SlotStatus.parse(text));
        List<ClusterNodesEntry> view = view(requests, node);
        ClusterNodesEntry self = view.stream()
                .filter(entry -> entry.hasFlag("myself"))
                .findFirst()
                .orElse(null);
        if (self == null || status.state() != CopyStatus.State.ACTIVE) {
            throw TransferException.temporary(Requests.describe(node, "it is not a master that serves its slots"));
        }
        SlotRecord record = slots.record();
        SlotMove move = record == null ? null : record.move();
        if (!slots.unfinished().isEmpty() || (move != null && move.merge())) {
            throw resizing(node); // the keys of one slot are on two masters
        } else if (record == null && self.slots().isEmpty()) {
            return null;
        }
        owned.addAll(record == null ? SlotSet.of(self.slots().toArray(SlotSpan[]::new)) : record.owned());
        SlotSet frozen = move != null && move.isOutgoing() ? move.slots() : new SlotSet();
        return new Master(node, description, self.id(), status.ballot(), owned, frozen, move != null, view);
    }

    static TransferException resizing(Address node) {
        return TransferException.temporary(Requests.describe(node, RESIZING));
    }

    /** Returns a configuration that reads the same files as the node. */
    ServerConfig config() {
        try {
            return description.config();
        } catch (IllegalArgumentException missingModule) {
            throw TransferException.permanent(String.valueOf(missingModule.getMessage()));
        }
    }
}
