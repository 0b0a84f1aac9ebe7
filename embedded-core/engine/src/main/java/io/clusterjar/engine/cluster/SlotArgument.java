package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;

/** Parser for a slot number in a request. */
final class SlotArgument {
    private static final String INVALID = "ERR Invalid or out of range slot";

    private SlotArgument() {}

    static int parse(Args args, int index) {
        return (int) NumericArgs.parseLong(args, index, 0, Slots.COUNT - 1, INVALID);
    }
}
