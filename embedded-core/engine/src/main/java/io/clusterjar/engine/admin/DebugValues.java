package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.DatasetDigest;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The handlers of the {@code DEBUG} subcommands that inspect or create keys. */
final class DebugValues {
    /** The type, version and checksum that {@code DUMP} adds to a value. */
    private static final int DUMP_FRAME_BYTES = 1 + 2 + 8;

    private static final int LRU_CLOCK_MASK = 0xFFFFFF;

    /** Longer chains are counted as this length. */
    private static final int LONGEST_CHAIN = 49;

    private static final String NOT_POSITIVE = "ERR value is out of range, must be positive";

    private DebugValues() {}

    /** Runs a subcommand that shows the structure of a value or database. Returns null for any other subcommand. */
    static @Nullable CallOutcome inspect(Dataset dataset, EngineCall call) {
        Args args = call.args();
        boolean full = args.count() == 4 && args.is(3, "full");
        boolean plain = args.count() == 3;
        return switch (args.text(1).toLowerCase(Locale.ROOT)) {
            case "sdslen" -> plain ? sdsLen(call) : null;
            case "listpack" -> plain ? structureReply(call, "listpack", "Listpack") : null;
            case "quicklist" -> plain || args.count() == 4 ? structureReply(call, "quicklist", "Quicklist") : null;
            case "htstats" -> plain || full ? htStats(dataset, call, full) : null;
            case "htstats-key" -> plain || full ? htStatsKey(call, full) : null;
            default -> null;
        };
    }

    /** Returns the key even if it has expired logically, as it may have on a replica. */
    private static KeyEntry stored(EngineCall call) {
        return require(call.db().find(call.args().copy(2)));
    }

    /** Looks the key up as {@code OBJECT} does: an expired key is deleted, and the access time does not change. */
    private static KeyEntry entry(EngineCall call) {
        KeyEntry before = call.peekEntry(2);
        int access = before == null ? 0 : before.access();
        KeyEntry entry = require(call.readEntryNoNotify(2));
        entry.access(access);
        return entry;
    }

    private static KeyEntry require(@Nullable KeyEntry entry) {
        if (entry == null) {
            throw new CommandError("ERR no such key");
        }
        return entry;
    }

    /** Implements {@code SDSLEN}, assuming exact allocations rounded up to 8 bytes. */
    private static CallOutcome sdsLen(EngineCall call) {
        KeyEntry entry = stored(call);
        if (!(entry.value() instanceof StringValue value) || value.encoding().equals("int")) {
            throw new CommandError("ERR Not an sds encoded string.");
        }
        int key = entry.key().length;
        int length = value.lengthBytes();
        return call.reply()
                .status("key_sds_len:" + key + ", key_sds_avail:0, key_zmalloc: " + allocated(key, 1) + ", val_sds_len:"
                        + length + ", val_sds_avail:0, val_zmalloc: " + allocated(length, 3));
    }

    /** Returns the size of an SDS string with header and terminator, rounded up to 8 bytes. */
    private static long allocated(int length, int minHeader) {
        int header = length < 1 << 5 ? minHeader : length < 1 << 8 ? 3 : length < 1 << 16 ? 5 : 9;
        return Math.ceilDiv(length + header + 1L, 8) * 8;
    }

    /** Returns Redis' reply. Redis also prints the structure to stdout, which a node does not. */
    private static CallOutcome structureReply(EngineCall call, String encoding, String name) {
        if (!entry(call).value().encoding().startsWith(encoding)) { // listpackex is a listpack too
            throw new CommandError("ERR Not a " + encoding + " encoded object.");
        }
        return call.reply().status(name + " structure printed on stdout");
    }

    private static CallOutcome htStats(Dataset dataset, EngineCall call, boolean full) {
        long index = NumericArgs.parseLong(call.args(), 2);
        if (index < 0 || index >= dataset.databases().count()) {
            throw new CommandError("ERR Out of range database");
        }
        Database db = dataset.database((int) index);
        StringBuilder text = new StringBuilder("[Dictionary HT]\n");
        describe(text, db.size() == 0 ? List.of() : List.of(db.chainLengths()), full);
        text.append("[Expires HT]\n");
        // Volatile keys are stored in an array, which is reported as a table without collisions.
        describe(text, db.expiresCount() == 0 ? List.of() : List.of(new int[] {0, db.expiresCount()}), full);
        return call.reply().verbatim(text.toString());
    }

    private static CallOutcome htStatsKey(EngineCall call, boolean full) {
        int[] chains = entry(call).value().chainLengths();
        if (chains == null) {
            throw new CommandError("ERR The value stored at the specified key is not represented using an hash table");
        }
        StringBuilder text = new StringBuilder();
        describe(text, List.of(chains), full);
        return call.reply().verbatim(text.toString());
    }

    /** Appends the statistics of each table, given as a histogram of chain lengths. */
    private static void describe(StringBuilder text, List<int[]> tables, boolean full) {
        if (tables.isEmpty()) {
            text.append("Hash table 0 stats (main hash table):\nNo stats available for empty dictionaries\n");
            return;
        }
        for (int i = 0; i < tables.size(); i++) {
            int[] chains = tables.get(i);
            int buckets = IntStream.of(chains).sum();
            int elements = IntStream.range(0, chains.length)
                    .map(length -> length * chains[length])
                    .sum();
            text.append("Hash table ")
                    .append(i)
                    .append(" stats (")
                    .append(i == 0 ? "main hash table" : "rehashing target");
            text.append("):\n table size: ")
                    .append(buckets)
                    .append("\n number of elements: ")
                    .append(elements)
                    .append('\n');
            if (full) {
                chains(text, chains, buckets, elements);
            }
        }
    }

    private static void chains(StringBuilder text, int[] chains, int buckets, int elements) {
        int filled = buckets - chains[0];
        String mean = InfoText.decimal((double) elements / Math.max(1, filled));
        text.append(" different slots: ")
                .append(filled)
                .append("\n max chain length: ")
                .append(chains.length - 1);
        text.append("\n avg chain length (counted): ")
                .append(mean)
                .append("\n avg chain length (computed): ")
                .append(mean);
        text.append("\n Chain length distribution:\n");
        for (int length = 0; length < chains.length; length++) {
            if (chains[length] > 0) {
                text.append("   ")
                        .append(length == LONGEST_CHAIN ? ">= " : "")
                        .append(length)
                        .append(": ");
                text.append(chains[length])
                        .append(" (")
                        .append(InfoText.decimal(100.0 * chains[length] / buckets))
                        .append("%)\n");
            }
        }
    }

    /** Creates the keys that do not exist yet, without propagation. */
    static CallOutcome populate(EngineCall call) {
        Args args = call.args();
        long count = NumericArgs.parseLong(args, 2, 0, Long.MAX_VALUE, NOT_POSITIVE);
        String prefix = args.count() > 3 ? args.text(3) : "key";
        int size = args.count() > 4 ? (int) NumericArgs.parseLong(args, 4, 0, Integer.MAX_VALUE - 16, NOT_POSITIVE) : 0;
        for (long i = 0; i < count; i++) {
            byte[] key = Bytes.latin1(prefix + ":" + i);
            if (call.db().find(key) == null) {
                byte[] text = Bytes.latin1("value:" + i);
                call.put(call.db(), key, StringValue.text(size == 0 ? text : Arrays.copyOf(text, size)), false);
                call.signalModified(call.db(), key);
            }
        }
        return call.reply().ok();
    }

    static CallOutcome object(EngineCall call) {
        KeyEntry entry = stored(call);
        boolean compress = call.config().flag(ConfigKey.RDBCOMPRESSION);
        int lengthBytes = DumpPayload.encode(call.profile().rdbDialect(), entry.value(), compress, _ -> true).length
                - DUMP_FRAME_BYTES;
        long nowSeconds = call.nowMs() / 1000;
        long idleSeconds = Math.max(0, nowSeconds - (entry.access() & 0xFFFFFFFFL));
        return call.reply()
                .status("Value at:0x7f0000000000 refcount:1 encoding:"
                        + entry.value().encoding() + " serializedlength:" + lengthBytes + " lru:"
                        + (nowSeconds - idleSeconds & LRU_CLOCK_MASK) + " lru_seconds_idle:" + idleSeconds);
    }

    static CallOutcome digests(EngineCall call) {
        DatasetDigest digest = new DatasetDigest(call.profile());
        Reply reply = call.reply();
        reply.array(call.args().count() - 2);
        for (int i = 2; i < call.args().count(); i++) {
            KeyEntry entry = call.db().find(call.args().copy(i));
            reply.status(entry == null ? DatasetDigest.empty() : digest.of(entry));
        }
        return reply.done();
    }
}
