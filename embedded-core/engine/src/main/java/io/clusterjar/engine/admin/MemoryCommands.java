package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.UsedMemory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.DatabaseFootprint;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.MemoryUsage;
import java.util.List;
import java.util.stream.IntStream;

/** The handlers of the {@code MEMORY} subcommands. All sizes are estimates of what Redis would use. */
final class MemoryCommands {
    private static final long DEFAULT_SAMPLES = 5;

    /** Below this size, {@code MEMORY DOCTOR} reports an empty instance. */
    private static final long DOCTOR_MIN_BYTES = 5 * 1024 * 1024;

    private static final String NEARLY_EMPTY =
            "Hi Sam, this instance is empty or is using very little memory, my issues detector can't be used in "
                    + "these conditions. Please, leave for your mission on Earth and fill it with some data. The "
                    + "new Sam and I will be back to our programming as soon as I finished rebooting.\n";
    private static final String HEALTHY =
            "Hi Sam, I can't find any memory issue in your instance. I can only account for what occurs on this "
                    + "base.\n";
    private static final String PEAK = "Sam, I detected a few issues in this Redis instance memory implants:\n\n"
            + " * Peak memory: In the past this instance used more than 150% the memory that is currently using. "
            + "The allocator is normally not able to release memory after a peak, so you can expect to see a big "
            + "fragmentation ratio, however this is actually harmless and is only due to the memory peak, and if "
            + "the Redis instance Resident Set Size (RSS) is currently bigger than expected, the memory will be "
            + "used as soon as you fill the Redis instance with more data. If the memory peak was only occasional "
            + "and you want to try to reclaim memory, please try the MEMORY PURGE command, otherwise the only other "
            + "option is to shutdown and restart the instance.\n\n"
            + "I'm here to keep you safe, Sam. I want to help you.\n";

    private MemoryCommands() {}

    static CallOutcome usage(Call call) {
        Args args = call.args();
        long samples = DEFAULT_SAMPLES;
        for (int i = 3; i < args.count(); i += 2) {
            if (!args.is(i, "samples") || i + 1 == args.count()) {
                throw CommandError.syntax();
            }
            samples = NumericArgs.parseLong(args, i + 1);
            if (samples < 0) {
                throw CommandError.syntax();
            }
        }
        KeyEntry entry = call.db().find(args.copy(2)); // includes logically expired keys
        if (entry == null) {
            return call.reply().nullBulk();
        }
        return call.reply()
                .integer(MemoryUsage.of(entry, samples == 0 ? Long.MAX_VALUE : samples, call.clusterEnabled()));
    }

    static CallOutcome doctor(Call call, MemoryInfo memory) {
        long used = memory.measure().total();
        if (used < DOCTOR_MIN_BYTES) {
            return call.reply().verbatim(NEARLY_EMPTY);
        }
        return call.reply().verbatim(2 * memory.peakBytes() > 3 * used ? PEAK : HEALTHY);
    }

    static CallOutcome mallocStats(Call call) {
        return call.reply()
                .verbatim("Allocator statistics are not available: memory is managed by the Java virtual machine.\n");
    }

    static CallOutcome stats(
            NodeEnvironment env, Dataset dataset, UsedMemory usedMemory, EngineCall call, MemoryInfo memory) {
        MemoryInfo.Breakdown usage = memory.measure();
        List<Database> databases = IntStream.range(0, dataset.databases().count())
                .mapToObj(dataset::database)
                .filter(db -> db.size() > 0)
                .toList();
        long keys = databases.stream().mapToLong(Database::size).sum();
        long used = usage.total();
        long net = used - usage.startup();
        Reply reply = call.reply();
        reply.map(27 + databases.size());
        reply.field("peak.allocated", memory.peakBytes());
        reply.field("total.allocated", used);
        reply.field("startup.allocated", usage.startup());
        reply.field("replication.backlog", usage.backlog());
        reply.field("clients.slaves", usage.replicas());
        reply.field("clients.normal", usage.normalClients());
        reply.field("cluster.links", 0);
        reply.field("aof.buffer", 0);
        reply.field("lua.caches", env.stats().scriptBytes);
        reply.field("functions.caches", usedMemory.functionBytes());
        for (Database db : databases) {
            reply.bulk("db." + db.index());
            reply.map(3);
            reply.field("overhead.hashtable.main", DatabaseFootprint.redisKeyTableBytes(db));
            reply.field("overhead.hashtable.expires", DatabaseFootprint.redisExpiryTableBytes(db));
            reply.field("overhead.hashtable.slot-to-keys", DatabaseFootprint.redisSlotLinkBytes(db));
        }
        reply.field("overhead.total", usage.overhead());
        reply.field("keys.count", keys);
        reply.field("keys.bytes-per-key", keys == 0 ? 0 : net / keys);
        reply.field("dataset.bytes", usage.data());
        ratio(reply, "dataset.percentage", net <= 0 ? 0 : 100.0 * usage.data() / net);
        ratio(reply, "peak.percentage", 100.0 * used / memory.peakBytes());
        for (String name : new String[] {"allocated", "active", "resident"}) {
            reply.field("allocator." + name, used);
        }
        for (String name : new String[] {"allocator-fragmentation", "allocator-rss", "rss-overhead"}) {
            ratio(reply, name + ".ratio", 1);
            reply.field(name + ".bytes", 0);
        }
        ratio(reply, "fragmentation", 1);
        reply.field("fragmentation.bytes", 0);
        return reply.done();
    }

    private static void ratio(Reply reply, String name, double value) {
        reply.bulk(name);
        reply.dbl(value);
    }
}
