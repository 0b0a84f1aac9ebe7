package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.core.CommandReplayer;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.snapshot.LoadingLog;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Incrementally loads one file of an AOF: an optional RDB preamble, then commands. */
final class AofFileLoader implements AutoCloseable {
    private final String path;
    private final ByteSource source;
    private final NodeEnvironment env;
    private final LoadingLog log;
    private final long from;
    private @Nullable RdbReader rdb;
    private @Nullable RdbLoader rdbLoader;
    private @Nullable AofReader reader;
    private @Nullable List<Args> transaction;
    private long validBytes;
    private long commands;

    /**
     * Creates a loader that owns {@code source} and starts at offset {@code from}. {@code path} is for error messages.
     */
    AofFileLoader(
            String path,
            ByteSource source,
            long from,
            boolean isRdb,
            NodeEnvironment env,
            Dataset dataset,
            LoadingLog log) {
        this.path = path;
        this.source = source;
        this.env = env;
        this.log = log;
        this.from = from;
        source.skip(from);
        if (isRdb) {
            EncodingLimits limits = EncodingLimits.of(env.config());
            RdbLoader loader = new RdbLoader(dataset.databases(), dataset.libraries(), limits, env.nowMs(), true)
                    .configure(env.config());
            rdbLoader = loader;
            rdb = new RdbReader(source, loader, limits, env.memory());
        }
    }

    long loadedBytes() {
        return reader != null ? reader.offset() : rdb != null ? rdb.offset() : from;
    }

    /** Returns the number of keys and commands that were read. */
    long entries() {
        return commands + (rdbLoader == null ? 0 : rdbLoader.loaded());
    }

    long lengthBytes() {
        return source.lengthBytes();
    }

    /** Returns the offset after the last complete command or transaction. */
    long validBytes() {
        return validBytes;
    }

    /** Returns the replication state recorded at the end of the file, or null. */
    @Nullable
    RdbInfo replicationInfo() {
        return reader == null ? null : AofReplicationMark.parse(reader.lastAnnotation());
    }

    /** Loads about {@code bytes} more bytes. Returns true when nothing more can be loaded. */
    boolean load(long bytes, CommandReplayer replay) {
        long startBytes = loadedBytes();
        AofReader requests = reader;
        if (requests == null) {
            RdbReader base = rdb;
            RdbLoader loader = rdbLoader;
            if (base != null && loader != null) {
                boolean all = base.read(bytes);
                log.logMetadata(loader);
                if (!all) {
                    return false;
                }
                log.logRdbLoaded(loader);
            }
            byte[] readAhead = base == null ? Bytes.EMPTY : base.unconsumed();
            requests = new AofReader(path, source, readAhead, loadedBytes(), env.memory());
            reader = requests;
            validBytes = requests.offset();
        }
        while (requests.offset() - startBytes < bytes) {
            Args args = requests.next();
            if (args == null) {
                end(requests);
                return true;
            }
            apply(requests, args, replay);
            commands++;
        }
        return false;
    }

    private void apply(AofReader requests, Args args, CommandReplayer replay) {
        if (!replay.isKnown(args)) {
            throw new CorruptAofException("Unknown command '" + args.text(0) + "' reading the append only file " + path
                    + " at byte " + requests.startOffset());
        }
        List<Args> open = transaction;
        if (args.is(0, "multi")) {
            transaction = new ArrayList<>();
        } else if (open != null && !args.is(0, "exec")) {
            open.add(args.detach());
        } else if (open != null) {
            open.forEach(queued -> replay.run(queued, true));
            transaction = null;
        } else {
            replay.run(args, false);
        }
        if (transaction == null) {
            validBytes = requests.offset();
        }
    }

    private void end(AofReader requests) {
        if (transaction != null) {
            env.log().warning("Revert incomplete MULTI/EXEC transaction in AOF file " + path);
        } else if (!requests.isTruncated()) {
            validBytes = requests.offset(); // annotations may follow the last command
        }
    }

    @Override
    public void close() {
        source.close();
    }
}
