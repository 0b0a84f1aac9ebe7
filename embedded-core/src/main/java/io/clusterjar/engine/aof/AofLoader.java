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
 * Loads an append-only file into empty databases: the base, which may be an RDB, then all that happened since. Where
 * the last file ends in the midst of a request or a transaction, as a process leaves it that was killed, it is cut
 * behind the last whole one, if {@code aof-load-truncated} allows it. Nothing else is changed.
 */
final class AofLoader implements Load {
    private static final int MAGIC_BYTES = 5;

    private final Engine engine;
    private final AofFiles files;
    private final Consumer<String> lines;
    private final LoadingLog log;
    /** Those that are still to be loaded. */
    private final List<AofManifest.Part> parts;

    private final boolean foundAny;
    /** Where the first of them begins. */
    private long from;

    private long totalBytes;
    private long baseBytes;
    /** Bytes of the files that are loaded. */
    private long endedBytes;

    private long entries;

    private @Nullable AofPart part;
    private LoadingLog partLog;
    /** The database that the next request applies to. */
    private int database;

    private @Nullable RdbInfo origin;

    /**
     * Finds out what there is.
     *
     * @param start where it begins; null for the beginning
     * @param lines where operators read what is loaded
     * @throws CorruptAof when a file is missing; its message names it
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

    /** Whether there was anything that could be loaded, were it empty. */
    boolean foundAny() {
        return foundAny;
    }

    /** What history the data have; null when the end of the last file does not tell. */
    @Nullable
    RdbInfo origin() {
        return origin;
    }

    /** Bytes of the base. */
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
     * Loads on.
     *
     * @throws CorruptAof when something is damaged; its message names file and byte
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

    /** Loads on in the first file; whether that was the rest of it. */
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
