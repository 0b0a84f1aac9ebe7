package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.aof.AofFiles;
import io.clusterjar.engine.persistence.aof.AofInventory;
import io.clusterjar.engine.persistence.aof.AofManifest;
import io.clusterjar.engine.persistence.aof.AofReader;
import io.clusterjar.engine.persistence.aof.CorruptAofException;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Finds the length of one queue in database 0 of an AOF, without loading the keys or changing a file. It follows
 * {@code RPUSH}, single {@code LPOP}, {@code XADD}, {@code XDEL} of existing entries, deletions and flushes, so the
 * result is too high after a command like {@code LTRIM}.
 */
public final class AofQueueLength implements RdbVisitor {
    private final ServerConfig config;
    private final String key;
    private final Memory memory;
    private long length;

    private AofQueueLength(ServerConfig config, String key, Memory memory) {
        this.config = config;
        this.key = key;
        this.memory = memory;
    }

    /**
     * Returns the length, or throws what a load of these files would throw.
     *
     * @param memory limits each command, key and listpack, of which only one is kept at a time
     */
    public static long of(String key, Disk disk, ServerConfig config, Memory memory) {
        AofInventory inventory = new AofInventory(disk, config);
        if (!inventory.exists() && inventory.hasIncrement()) {
            throw new CorruptAofException("The AOF manifest " + inventory.manifestPath() + " is missing");
        }
        AofFiles files = new AofFiles(disk, config);
        files.readManifest();
        AofQueueLength counter = new AofQueueLength(config, key, memory);
        for (AofManifest.Part part : files.manifest().parts()) {
            try (ByteSource source = files.open(part)) {
                counter.read(files.path(part), source, files.isRdb(part), endOf(files, part));
            }
        }
        return counter.length;
    }

    /** Verifies the checksums of a file, and returns the offset from which it has only a torn tail. */
    private static long endOf(AofFiles files, AofManifest.Part part) {
        if (!part.checksums() || part.equals(files.manifest().base())) {
            return Long.MAX_VALUE;
        }
        try (AofFileCheck check = new AofFileCheck(files.open(part), 0, AofStamp.NONE)) {
            check.check(Long.MAX_VALUE);
            boolean isTorn = check.validBytes() < check.lengthBytes() && !check.hasForeignTail() && !check.isPadded();
            if (check.isDamaged() || (isTorn && !part.equals(files.manifest().newestIncrement()))) {
                throw check.damage(files.path(part));
            }
            return isTorn ? check.validBytes() : Long.MAX_VALUE;
        }
    }

    private void read(String path, ByteSource source, boolean isRdb, long endOffset) {
        if (!isRdb) {
            replay(new AofReader(path, source, Bytes.EMPTY, 0, memory).endingAt(endOffset));
            return;
        }
        EncodingLimits limits = EncodingLimits.of(config);
        RdbReader rdb = new RdbReader(source, this, limits, memory);
        rdb.intercept(entry -> {
            if (entry.database() == 0 && Bytes.text(entry.key()).equals(key)) {
                length = entry.countElements(limits);
            } else {
                entry.skip();
            }
            return true;
        });
        long offset = rdb.read();
        replay(new AofReader(path, source, rdb.unconsumed(), offset, memory));
    }

    private void replay(AofReader commands) {
        boolean inFirstDatabase = true;
        for (Args args = commands.next(); args != null; args = commands.next()) {
            if (args.is(0, "select")) {
                inFirstDatabase = args.text(1).equals("0");
            } else if (inFirstDatabase || args.is(0, "flushall")) {
                length = lengthAfter(args);
            }
        }
    }

    private long lengthAfter(Args args) {
        return switch (args.text(0).toLowerCase(Locale.ROOT)) {
            case "rpush" -> args.text(1).equals(key) ? length + args.count() - 2 : length;
            case "lpop" -> args.text(1).equals(key) ? length - 1 : length;
            case "xadd" -> args.text(1).equals(key) ? length + 1 : length;
            case "xdel" -> args.text(1).equals(key) ? length - countEntryIds(args) : length;
            case "del", "unlink" ->
                IntStream.range(1, args.count()).mapToObj(args::text).anyMatch(key::equals) ? 0 : length;
            case "flushall", "flushdb" -> 0;
            default -> length;
        };
    }

    /** No entry has the ID 0-0. */
    private static long countEntryIds(Args xdel) {
        return IntStream.range(2, xdel.count()).filter(i -> !xdel.is(i, "0-0")).count();
    }

    @Override
    public RdbCompatibility compatibility() {
        return RdbCompatibility.of(config);
    }

    @Override
    public void entry(int database, byte[] name, Value value, long expireAtMs, int idleSeconds, int frequency) {
        throw new IllegalStateException("The key " + Bytes.text(name) + " was not intercepted");
    }
}
