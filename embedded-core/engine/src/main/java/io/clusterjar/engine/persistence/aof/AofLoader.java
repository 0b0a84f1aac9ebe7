package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.CommandReplayer;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.core.InProcessCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbChecksum;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.snapshot.LoadingLog;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads an AOF into empty databases: first the base, which may be an RDB, then the incremental files. If the last file
 * ends inside a command or transaction, as after a kill, it is truncated to the last complete one, provided that
 * {@code aof-load-truncated} allows it. {@code aof-load-corrupt-tail-max-size} does the same for a malformed end. No
 * other file is modified.
 */
final class AofLoader implements DatasetLoader {
    private final NodeEnvironment env;
    private final Memory memory;
    private final Dataset dataset;
    private final InProcessCalls inProcessCalls;
    private final AofFiles files;
    private final Consumer<String> logger;
    private final LoadingLog log;
    /** The files that remain to be loaded. */
    private final List<AofManifest.Part> parts;

    private final boolean foundAny;
    /** Null if the format has none, and after the files have been verified. */
    private AofFormat.@Nullable Verifier verifier;
    /** The start offset in the first remaining file. */
    private long startOffset;

    private long totalBytes;
    private long baseBytes;
    /** The total length of the files already loaded. */
    private long completedBytes;

    private long entries;

    private @Nullable AofFileLoader part;
    private LoadingLog partLog;
    /** The database that the next command applies to. */
    private int database;

    private @Nullable RdbInfo replicationInfo;

    /**
     * Checks the files listed in the manifest.
     *
     * @param start the position to load from, or null for the beginning
     * @param logger receives progress messages
     * @throws CorruptAofException if a file is missing
     */
    AofLoader(
            NodeEnvironment env,
            Memory memory,
            Dataset dataset,
            InProcessCalls inProcessCalls,
            AofFiles files,
            @Nullable AofPosition start,
            Consumer<String> logger) {
        this.env = env;
        this.memory = memory;
        this.dataset = dataset;
        this.inProcessCalls = inProcessCalls;
        this.files = files;
        this.logger = logger;
        log = new LoadingLog(logger, env.clock());
        partLog = log;
        parts = new ArrayList<>(files.manifest().parts());
        foundAny = !parts.isEmpty();
        for (AofManifest.Part listed : parts) {
            long lengthBytes = files.lengthBytes(listed);
            if (lengthBytes < 0) {
                throw new CorruptAofException("Unable to obtain the AOF file " + files.path(listed)
                        + " length. stat: No such file or directory");
            }
            totalBytes += lengthBytes;
            if (listed.equals(files.manifest().base())) {
                baseBytes = lengthBytes;
            }
        }
        if (start != null) {
            while (!parts.isEmpty() && !parts.getFirst().name().equals(start.file())) {
                completedBytes += files.lengthBytes(parts.removeFirst());
            }
            startOffset = start.offsetBytes();
        }
        verifier = files.format().newVerifier(files, parts, startOffset);
    }

    /** Returns true if the manifest lists any file, even an empty one. */
    boolean foundAny() {
        return foundAny;
    }

    /** Returns the replication state recorded at the end of the last file, or null. */
    @Nullable
    RdbInfo replicationInfo() {
        return replicationInfo;
    }

    long baseBytes() {
        return baseBytes;
    }

    @Override
    public long totalBytes() {
        return totalBytes;
    }

    @Override
    public long entries() {
        return entries;
    }

    @Override
    public long loadedBytes() {
        return completedBytes + (part == null ? 0 : part.loadedBytes());
    }

    /**
     * Continues loading.
     *
     * @throws CorruptAofException if a file is corrupt; the message gives the file and byte offset
     */
    @Override
    public boolean load(long bytes) {
        AofFormat.Verifier pending = verifier;
        if (pending != null) {
            if (!pending.verify(bytes)) {
                return false;
            }

            totalBytes -= pending.cutBytes();
            verifier = null;
        }
        long startBytes = loadedBytes();
        try (CommandReplayer replay = inProcessCalls.replay(database)) {
            while (!parts.isEmpty()) {
                long remainingBytes = bytes - (loadedBytes() - startBytes);
                if (remainingBytes <= 0 || !loadFirst(remainingBytes, replay)) {
                    database = replay.database();
                    return false;
                }
            }
        }
        if (foundAny) {
            log.logLoadedFrom("append only file");
        }
        env.stats().unsavedChanges = 0;
        return true;
    }

    /** Continues loading the first remaining file. Returns true when that file is complete. */
    private boolean loadFirst(long bytes, CommandReplayer replay) {
        AofManifest.Part first = parts.getFirst();
        AofFileLoader loaded = part;
        if (loaded == null) {
            replay.startFile();
            loaded = openPart(first);
            part = loaded;
        }
        try {
            if (!loaded.load(bytes, replay, parts.size() == 1)) {
                return false;
            }
        } catch (CorruptAofException e) {
            throw e;
        } catch (RuntimeException e) { // a wrong length can also look like a lack of memory
            boolean damaged = files.format().hasChecksums()
                    && loaded.isInRdb()
                    && (first.isRdb() || e instanceof CorruptRdbException && !loaded.isUnsupported())
                    && hasWrongChecksum(first);
            if (!damaged && !(e instanceof CorruptRdbException)) {
                throw e;
            }
            throw new CorruptAofException(
                    "Error reading the RDB base file " + files.path(first) + ", AOF loading aborted: " + e.getMessage(),
                    e,
                    damaged);
        }
        replicationInfo = loaded.replicationInfo();
        entries += loaded.entries();
        long lengthBytes = loaded.lengthBytes();
        close();
        if (loaded.hasCorruptTail()) {
            truncateCorruptTail(first, loaded.validBytes(), lengthBytes);
        } else if (loaded.validBytes() < lengthBytes) {
            truncate(first, loaded.validBytes(), parts.size() == 1);
        }
        boolean isBase = first.equals(files.manifest().base());
        partLog.logLoadedFrom((isBase ? "base file " : "incr file ") + first.name());
        completedBytes += lengthBytes;
        parts.removeFirst();
        return true;
    }

    private boolean hasWrongChecksum(AofManifest.Part rdb) {
        try (ByteSource source = files.open(rdb)) {
            return RdbChecksum.isWrong(source);
        }
    }

    private AofFileLoader openPart(AofManifest.Part first) {
        long offset = startOffset;
        startOffset = 0;
        boolean rdb = offset == 0 && files.isRdb(first);
        if (!rdb && first.isRdb() && files.format().hasChecksums()) { // Redis takes an empty file for an empty AOF
            throw new CorruptAofException("The base file " + files.path(first) + " is not an RDB file");
        }
        partLog = new LoadingLog(logger, env.clock());
        if (rdb) {
            partLog.log("Reading RDB base file on AOF loading...");
        }
        return new AofFileLoader(files.path(first), files.open(first), offset, rdb, env, memory, dataset, partLog);
    }

    private void truncate(AofManifest.Part file, long validBytes, boolean last) {
        String path = files.path(file);
        if (!env.config().flag(ConfigKey.AOF_LOAD_TRUNCATED)) {
            throw CorruptAofException.refusal("Unexpected end of file reading the append only file " + path
                    + " after byte "
                    + validBytes + ". You can: 1) Make a backup of your AOF file, then use ./redis-check-aof --fix "
                    + "<filename.manifest>. 2) Alternatively you can set the 'aof-load-truncated' configuration "
                    + "option to yes and restart the server.");
        }
        if (!last) {
            throw new CorruptAofException("Fatal error: the truncated file is not the last file: " + path
                    + " ends inside the command or transaction that starts at byte " + validBytes);
        }
        env.log().fault("!!! Warning: short read while loading the AOF file " + file.name() + "!!!");
        env.log().warning("!!! Truncating the AOF " + file.name() + " at offset " + validBytes + " !!!");
        cut(file, validBytes);
        env.log().fault("AOF " + file.name() + " loaded anyway because aof-load-truncated is enabled");
    }

    private void truncateCorruptTail(AofManifest.Part file, long validBytes, long lengthBytes) {
        env.log().fault("!!! Warning: corrupt AOF file tail!!!");
        env.log()
                .warning("!!! Truncating the AOF " + file.name() + " at offset " + validBytes + " (remaining "
                        + (lengthBytes - validBytes) + ") !!!");
        cut(file, validBytes);
        env.log().fault("AOF " + file.name() + " loaded anyway because aof-load-corrupt-tail-max-size is enabled");
    }

    private void cut(AofManifest.Part file, long validBytes) {
        try (Disk.Appender appender = files.disk().append(files.fileOf(file))) {
            totalBytes -= appender.lengthBytes() - validBytes;
            appender.truncate(validBytes);
            appender.sync();
        }
    }

    @Override
    public void close() {
        if (verifier != null) {
            verifier.close();
        }
        if (part != null) {
            part.close();
            part = null;
        }
    }
}
