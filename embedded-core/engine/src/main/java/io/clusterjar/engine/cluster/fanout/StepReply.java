package io.clusterjar.engine.cluster.fanout;

import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A master's reply to one of the {@link ShardCommands}.
 *
 * @param slots the slots that the master owned, or for a supplement, those of the step that it held
 * @param result the reply of the module's command
 */
record StepReply(SlotSet slots, List<Migration> migrations, RespValue result) {
    /** A migrating slot, with the keys that the source still had. */
    record Migration(int slot, String targetId, List<byte[]> keys) {}

    /** Returns null if the reply has another form. */
    static @Nullable StepReply parse(RespValue reply) {
        List<RespValue> parts = elements(reply);
        if (parts.size() != 3
                || !(parts.get(0) instanceof RespValue.Bulk bitmap)
                || bitmap.bytes().length != SlotSet.LENGTH_BYTES) {
            return null;
        }
        List<Migration> migrations = new ArrayList<>();
        for (RespValue entry : elements(parts.get(1))) {
            List<RespValue> fields = elements(entry);
            if (fields.size() != 3
                    || !(fields.get(0) instanceof RespValue.Int slot)
                    || slot.value() < 0
                    || slot.value() >= Slots.COUNT
                    || !(fields.get(1) instanceof RespValue.Bulk target)) {
                return null;
            }
            List<byte[]> keys = new ArrayList<>();
            for (RespValue key : elements(fields.get(2))) {
                if (!(key instanceof RespValue.Bulk name)) {
                    return null;
                }
                keys.add(name.bytes());
            }
            migrations.add(new Migration((int) slot.value(), target.text(), keys));
        }
        return new StepReply(SlotSet.fromBytes(bitmap.bytes(), 0), migrations, parts.get(2));
    }

    private static List<RespValue> elements(RespValue value) {
        return value instanceof RespValue.Array array ? array.elements() : List.of();
    }
}
