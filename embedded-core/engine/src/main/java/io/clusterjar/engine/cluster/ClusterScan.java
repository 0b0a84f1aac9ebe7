package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.ScanOptions;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.PatternSlot;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code CLUSTERSCAN}. The cursor {@code fingerprint-{tag}-position} is routed like a key, so a client reaches each
 * slot's owner through redirects. A page consists of whole slots, so only the tag carries information and a cursor
 * stays valid across failovers and slot migrations.
 */
final class ClusterScan {
    private static final String START = "0";
    private static final String INVALID_CURSOR = "ERR Invalid cursor";
    private static final String ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    /** Three characters of the alphabet are enough to reach every slot. */
    private static final int MAX_TAG_LENGTH = 3;

    /** The shortest hash tag of each slot, padded with zeros. Empty until the first call. */
    private byte[] tags = {};

    CallOutcome run(ClusterState state, Call call) {
        Args args = call.args();
        int only = PatternSlot.ANY;
        int matched = PatternSlot.ANY;
        List<byte[]> scanArgs = new ArrayList<>(List.of(Bytes.latin1("SCAN"), Bytes.latin1(START)));
        for (int i = 2; i < args.count(); i += 2) {
            if (i + 1 == args.count()) {
                throw CommandError.syntax();
            } else if (!args.is(i, "slot")) {
                matched = args.is(i, "match") ? PatternSlot.of(args.copy(i + 1)) : matched;
                scanArgs.add(args.copy(i));
                scanArgs.add(args.copy(i + 1));
            } else if (only == PatternSlot.ANY) {
                only = SlotArgument.parse(args, i + 1);
            } else {
                throw new CommandError("ERR SLOT option can only be specified once");
            }
        }
        ScanOptions options =
                ScanOptions.parse(Args.of(scanArgs.toArray(byte[][]::new)), 2, ScanOptions.Target.KEYS, call.config());
        String type = options.type();
        if (type != null
                && !ModuleTypes.of(call.config()).hasKeyType(type)
                && Arrays.stream(ValueType.values())
                        .noneMatch(known ->
                                known != ValueType.MODULE && known.label().equals(type))) {
            throw new CommandError("ERR unknown type name '" + type + "'");
        }
        int first = Math.max(0, Math.max(only, matched));
        int last = Math.min(only < 0 ? Slots.COUNT - 1 : only, matched < 0 ? Slots.COUNT - 1 : matched);
        if (args.text(1).equals(START)) {
            return reply(call, first > last ? START : cursorOf(first), List.of());
        }
        int slot = slotOfCursor(args);
        if (only != PatternSlot.ANY && slot != only) {
            throw new CommandError("ERR Cursor slot mismatch with SLOT argument");
        }
        if (slot < first || slot > last) {
            return reply(call, slot > last || first > last ? START : cursorOf(first), List.of());
        }
        return page(state, call, options, slot, last);
    }

    private static int slotOfCursor(Args args) {
        String cursor = args.text(1);
        int open = cursor.indexOf("-{");
        int close = cursor.lastIndexOf("}-");
        if (open < 0 || close < open) {
            throw new CommandError(INVALID_CURSOR);
        }
        try {
            var _ = Long.parseUnsignedLong(cursor.substring(close + 2));
        } catch (NumberFormatException _) {
            throw new CommandError(INVALID_CURSOR);
        }
        return Slots.slotOf(args.buffer(), args.offset(1), args.length(1));
    }

    /** Scans consecutive slots of one owner until the page is full, and skips the empty slots that follow. */
    private CallOutcome page(ClusterState state, Call call, ScanOptions options, int first, int last) {
        Database db = call.db();
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        List<byte[]> keys = new ArrayList<>();
        long visited = 0;
        int slot = first;
        while (slot <= last
                && state.owner(slot) == state.owner(first)
                && (visited < options.count() || db.countInSlot(slot) == 0)) {
            for (byte[] key : db.keysInSlot(slot++, Integer.MAX_VALUE)) {
                visited++;
                if (options.matches(key) && isIncluded(call, db.find(key), options.type())) {
                    budget.add(key.length);
                    keys.add(key);
                }
            }
        }
        return reply(call, slot > last ? START : cursorOf(slot), keys);
    }

    private static boolean isIncluded(Call call, @Nullable KeyEntry entry, @Nullable String type) {
        return entry != null
                && !entry.isExpired(call.nowMs())
                && (type == null || type.equalsIgnoreCase(entry.typeName()));
    }

    private static CallOutcome reply(Call call, String cursor, List<byte[]> keys) {
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(cursor);
        return reply.bulks(keys);
    }

    private String cursorOf(int slot) {
        if (tags.length == 0) {
            tags = shortestTags();
        }
        return "0-{" + Bytes.text(tags, slot * MAX_TAG_LENGTH, MAX_TAG_LENGTH).trim() + "}-0";
    }

    private static byte[] shortestTags() {
        byte[] found = new byte[Slots.COUNT * MAX_TAG_LENGTH];
        byte[] tag = new byte[MAX_TAG_LENGTH];
        int combinations = 1;
        for (int length = 1; length <= MAX_TAG_LENGTH; length++) {
            combinations *= ALPHABET.length();
            for (int number = 0; number < combinations; number++) {
                for (int i = length - 1, rest = number; i >= 0; i--, rest /= ALPHABET.length()) {
                    tag[i] = (byte) ALPHABET.charAt(rest % ALPHABET.length());
                }
                int at = Slots.slotOf(tag, 0, length) * MAX_TAG_LENGTH;
                if (found[at] == 0) {
                    System.arraycopy(tag, 0, found, at, length);
                }
            }
        }
        return found;
    }
}
