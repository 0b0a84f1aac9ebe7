package io.clusterjar.engine.aof;

import io.clusterjar.base.Bytes;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Load;
import io.clusterjar.engine.Replay;
import io.clusterjar.engine.saving.LoadingLog;
import io.clusterjar.persistence.CorruptRdb;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads an AOF into empty databases: first the base, which may be an RDB, then the incremental files. If the last file
 * ends inside a command or transaction, as after a kill, it is truncated to the last complete one, provided that
 * {@code aof-load-truncated} allows it. No other file is modified.
 */
final class AofLoader implements Load {
    private static final int MAGIC_BYTES = 5;

    private final Engine engine;
    private final AofFiles files;
    private final Consumer<String> lines;
    private final LoadingLog log;
    /** The files that remain to be loaded. */
    private final List<AofManifest.Part> parts;

    private final boolean foundAny;
    /** The start offset in the first remaining file. */
    private long from;

    private long totalBytes;
    private long baseBytes;
    /** The total length of the files already loaded. */
    private long endedBytes;

    private long entries;

    private @Nullable AofPart part;
    private LoadingLog partLog;
    /** The database that the next command applies to. */
    private int database;

    private @Nullable RdbInfo origin;

    /**
     * Checks the files listed in the manifest.
     *
     * @param start the position to load from, or null for the beginning
     * @param lines receives progress messages
     * @throws CorruptAof if a file is missing
     */
    AofLoader(Engine engine, AofFiles files, @Nullable Position start, Consumer<String> lines) {
        this.engine = engine;
        this.files = files;
        this.lines = lines;
        log = new LoadingLog(lines, engine.clock());
        partLog = log;
        parts = new ArrayList<>(files.manifest().parts());
        foundAny = !parts.isEmpty();
        for (AofManifest.Part each : parts) {
            long lengthBytes = files.lengthBytes(each);
            if (lengthBytes < 0) {
                throw new CorruptAof("Unable to obtain the AOF file " + files.path(each)
                        + " length. stat: No such file or directory");
            }
            totalBytes += lengthBytes;
            if (each.equals(files.manifest().base())) {
                baseBytes = lengthBytes;
            }
        }
        if (start != null) {
            while (!parts.isEmpty() && !parts.get(0).name().equals(start.file())) {
                endedBytes += files.lengthBytes(parts.remove(0));
            }
            from = start.offsetBytes();
        }
    }

    /** Returns true if the manifest lists any file, even an empty one. */
    boolean foundAny() {
        return foundAny;
    }

    /** Returns the replication state recorded at the end of the last file, or null. */
    @Nullable
    RdbInfo origin() {
        return origin;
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
        return endedBytes + (part == null ? 0 : part.loadedBytes());
    }

    /**
     * Continues loading.
     *
     * @throws CorruptAof if a file is corrupt; the message gives the file and byte offset
     */
    @Override
    public boolean load(long bytes) {
        long begin = loadedBytes();
        try (Replay replay = engine.replay(database)) {
            while (!parts.isEmpty()) {
                long leftBytes = bytes - (loadedBytes() - begin);
                if (leftBytes <= 0 || !loadFirst(leftBytes, replay)) {
                    database = replay.database();
                    return false;
                }
            }
        }
        if (foundAny) {
            log.loadedFrom("append only file");
        }
        engine.stats().unsavedChanges = 0;
        return true;
    }

    /** Continues loading the first remaining file. Returns true when that file is complete. */
    private boolean loadFirst(long bytes, Replay replay) {
        AofManifest.Part first = parts.get(0);
        AofPart loaded = part;
        if (loaded == null) {
            replay.anotherFile();
            loaded = begin(first);
            part = loaded;
        }
        try {
            if (!loaded.load(bytes, replay)) {
                return false;
            }
        } catch (CorruptRdb e) {
            throw new CorruptAof(
                    "Error reading the RDB base file " + files.path(first) + ", AOF loading aborted: " + e.getMessage(),
                    e);
        }
        origin = loaded.origin();
        entries += loaded.entries();
        long lengthBytes = loaded.lengthBytes();
        close();
        if (loaded.validBytes() < lengthBytes) {
            cut(first, loaded.validBytes(), parts.size() == 1);
        }
        boolean isBase = first.equals(files.manifest().base());
        partLog.loadedFrom((isBase ? "base file " : "incr file ") + first.name());
        endedBytes += lengthBytes;
        parts.remove(0);
        return true;
    }

    private AofPart begin(AofManifest.Part first) {
        long offset = from;
        from = 0;
        boolean rdb = offset == 0 && isRdb(first);
        partLog = new LoadingLog(lines, engine.clock());
        if (rdb) {
            partLog.say("Reading RDB base file on AOF loading...");
        }
        return new AofPart(files.path(first), open(first), offset, rdb, engine, partLog);
    }

    private Source open(AofManifest.Part file) {
        Source source = files.disk().open(files.fileOf(file));
        if (source == null) {
            throw new CorruptAof(
                    "Can't open the append log file " + files.path(file) + " for reading: No such file or directory");
        }
        return source;
    }

    private boolean isRdb(AofManifest.Part file) {
        byte[] magic = new byte[MAGIC_BYTES];
        int read = 0;
        try (Source source = open(file)) {
            for (int count; read < MAGIC_BYTES && (count = source.read(magic, read, MAGIC_BYTES - read)) > 0; ) {
                read += count;
            }
        }
        return read == MAGIC_BYTES && Bytes.text(magic).equals("REDIS");
    }

    private void cut(AofManifest.Part file, long validBytes, boolean last) {
        String path = files.path(file);
        if (!engine.config().flag(ConfigKey.AOF_LOAD_TRUNCATED)) {
            throw new CorruptAof("Unexpected end of file reading the append only file " + path + " after byte "
                    + validBytes + ". You can: 1) Make a backup of your AOF file, then use ./redis-check-aof --fix "
                    + "<filename.manifest>. 2) Alternatively you can set the 'aof-load-truncated' configuration "
                    + "option to yes and restart the server.");
        }
        if (!last) {
            throw new CorruptAof("Fatal error: the truncated file is not the last file: " + path
                    + " ends inside the command or transaction that starts at byte " + validBytes);
        }
        engine.log().fault("!!! Warning: short read while loading the AOF file " + file.name() + "!!!");
        engine.log().warning("!!! Truncating the AOF " + file.name() + " at offset " + validBytes + " !!!");
        try (Disk.Appender appender = files.disk().append(files.fileOf(file))) {
            totalBytes -= appender.lengthBytes() - validBytes;
            appender.truncate(validBytes);
            appender.sync();
        }
        engine.log().fault("AOF " + file.name() + " loaded anyway because aof-load-truncated is enabled");
    }

    @Override
    public void close() {
        if (part != null) {
            part.close();
            part = null;
        }
    }
}
