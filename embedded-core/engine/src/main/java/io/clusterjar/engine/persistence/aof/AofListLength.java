package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.util.Locale;

/**
 * Finds the length of one queue in database 0 of an AOF, without loading the other keys or changing a file. It follows
 * {@code RPUSH}, single {@code LPOP}, deletions and flushes, so the result is too high after a command like {@code LTRIM}.
 */
public final class AofListLength implements RdbVisitor {
    private final ServerConfig config;
    private final String key;
    private long length;

    private AofListLength(ServerConfig config, String key) {
        this.config = config;
        this.key = key;
    }

    /** Returns the length, or throws what a load of these files would throw. */
    public static long of(String key, Disk disk, ServerConfig config) {
        AofFiles files = new AofFiles(disk, config);
        files.readManifest();
        AofListLength counter = new AofListLength(config, key);
        for (AofManifest.Part part : files.manifest().parts()) {
            try (ByteSource source = files.open(part)) {
                counter.read(files.path(part), source, files.isRdb(part));
            }
        }
        return counter.length;
    }

    private void read(String path, ByteSource source, boolean isRdb) {
        if (!isRdb) {
            replay(new AofReader(path, source, Bytes.EMPTY, 0, Memory.UNLIMITED));
            return;
        }
        RdbReader rdb = new RdbReader(source, this, EncodingLimits.of(config));
        rdb.intercept(entry -> {
            boolean isOther = entry.database() != 0 || !Bytes.text(entry.key()).equals(key);
            if (isOther) {
                entry.skip();
            }
            return isOther;
        });
        long offset = rdb.read();
        replay(new AofReader(path, source, rdb.unconsumed(), offset, Memory.UNLIMITED));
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
            case "del", "unlink" -> args.texts(1).contains(key) ? 0 : length;
            case "flushall", "flushdb" -> 0;
            default -> length;
        };
    }

    @Override
    public RdbCompatibility compatibility() {
        return RdbCompatibility.of(config);
    }

    @Override
    public void entry(int database, byte[] name, Value value, long expireAtMs, int idleSeconds, int frequency) {
        length = value instanceof ListValue list ? list.size() : 0;
    }
}
