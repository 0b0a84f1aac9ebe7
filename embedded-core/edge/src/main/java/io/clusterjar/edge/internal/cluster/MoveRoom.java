package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotWeight;
import io.clusterjar.engine.slot.SlotSet;
import java.io.IOException;
import java.util.List;

/**
 * Checks that machines have the heap for a large slot, before it moves. The source keeps the keys until the target's
 * copies have them, so a machine with a copy of both shards holds them twice. A replica cannot refuse them.
 */
final class MoveRoom {
    /** The part of the heap that the data may take during a move. Writes fail at 82%, which includes buffers. */
    private static final int MAX_DATA_PERCENT = 70;

    private static final int MODULE_DIVISOR = 10;
    /** Limits the time for which one request occupies a node. */
    private static final int SLOTS_PER_REQUEST = 512;

    private static final long MB = 1 << 20;

    /** A slot cannot move. Nothing has changed. */
    static final class NoRoomException extends IOException {
        private static final long serialVersionUID = 1L;

        NoRoomException(String message) {
            super(message);
        }
    }

    private final NodeAccess access;
    private final Observation seen;

    MoveRoom(NodeAccess access, Observation seen) {
        this.access = access;
        this.seen = seen;
    }

    /** Returns the machines that have a copy of a master's shard. */
    List<Peer> machinesOf(NodeReport master) {
        return seen.machines().stream()
                .filter(machine -> seen.reportsOf(machine).stream()
                        .anyMatch(node -> node.id().equals(master.id())
                                || node.self().masterId().equals(master.id())))
                .toList();
    }

    /** Throws a {@link NoRoomException} unless each of the slots, taken alone, fits on each of the machines. */
    void require(NodeReport source, SlotSet slots, List<Peer> machines) throws IOException {
        for (int slot = slots.next(0); slot >= 0; ) {
            SlotSet part = new SlotSet();
            for (int count = 0; slot >= 0 && count < SLOTS_PER_REQUEST; count++, slot = slots.next(slot + 1)) {
                part.set(slot);
            }
            SlotWeight load = weigh(source, part);
            if (load.slot() >= 0) {
                for (Peer machine : machines) {
                    require(load, part, machine);
                }
            }
        }
    }

    private void require(SlotWeight load, SlotSet slots, Peer machine) throws IOException {
        long heapBytes = Long.MAX_VALUE;
        long dataBytes = load.slotBytes();
        for (NodeReport node : seen.reportsOf(machine)) {
            SlotWeight own = weigh(node, new SlotSet());
            heapBytes = own.heapBytes();
            dataBytes += own.dataBytes();
        }
        long forData = dataBytes * 100 / MAX_DATA_PERCENT;
        long forModule = load.moduleBytes() * MODULE_DIVISOR;
        if (Math.max(forData, forModule) > heapBytes) {
            String cause = forData > forModule
                    ? "the " + load.slotBytes() / MB + " MB of slot " + load.slot()
                    : "a module's value of " + load.moduleBytes() / MB + " MB in the slots " + SlotRecord.format(slots);
            throw new NoRoomException("to receive " + cause + ", " + machine.address() + " needs a heap of "
                    + (Math.max(forData, forModule) / MB + 1) + " MB, and has " + heapBytes / MB
                    + " MB. Raise -Xmx, or delete or split the keys");
        }
    }

    private SlotWeight weigh(NodeReport node, SlotSet slots) throws IOException {
        return new ShardMaster(access, node).weigh(slots);
    }
}
