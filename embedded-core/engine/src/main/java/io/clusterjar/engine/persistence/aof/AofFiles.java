package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbHeader;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of a multi-part AOF in {@code appenddirname}. Every change to the file set is one atomic replacement of the
 * manifest, so a crash leaves either the old set or the new one.
 */
public final class AofFiles {
    private final Disk disk;
    private final ServerConfig config;
    private final AofFormat format;
    private AofManifest manifest = AofManifest.EMPTY;
    private AofManifest.@Nullable Part openPart;

    /** Creates an instance that only reads the manifest. */
    public AofFiles(Disk disk, ServerConfig config) {
        this(disk, config, AofFormat.PLAIN);
    }

    AofFiles(Disk disk, ServerConfig config, AofFormat format) {
        this.format = format;
        this.disk = disk;
        this.config = config;
    }

    private String baseName() {
        return config.text(ConfigKey.APPENDFILENAME);
    }

    private String inDirectory(String name) {
        return config.text(ConfigKey.APPENDDIRNAME) + "/" + name;
    }

    /** Returns the temporary name of a new base. It includes the AOF name, because servers may share the directory. */
    private String tempBaseName() {
        return inDirectory("temp-rewriteaof-" + baseName());
    }

    String manifestName() {
        return inDirectory(baseName() + ".manifest");
    }

    /** Returns the full path of a file, for messages. */
    public String path(AofManifest.Part part) {
        return disk.path() + "/" + inDirectory(part.name());
    }

    public AofManifest manifest() {
        return manifest;
    }

    public Disk disk() {
        return disk;
    }

    public String fileOf(AofManifest.Part part) {
        return inDirectory(part.name());
    }

    /**
     * Reads the manifest without changing any file.
     *
     * @throws CorruptAofException if the manifest is invalid
     */
    public void readManifest() {
        byte[] text = disk.read(manifestName());
        AofManifest found =
                text == null ? AofManifest.EMPTY : AofManifest.parse(text, disk.path() + "/" + manifestName());
        manifest = found.withMinLastIncrement(manifest.lastIncrement());
    }

    /**
     * Reads the manifest and upgrades a legacy single-file AOF. Call this only before loading: an upgraded file that is
     * not loaded would be deleted by the next rewrite.
     */
    void readManifestAndUpgrade() {
        readManifest();
        if (disk.list().contains(baseName()) && needsUpgrade()) {
            AofManifest.Part legacy = new AofManifest.Part(baseName(), 1);
            save(manifest.withLegacyBase(legacy));
            disk.rename(baseName(), fileOf(legacy));
        }
    }

    /** Returns true if the upgrade of a legacy file has not started or was interrupted. */
    private boolean needsUpgrade() {
        AofManifest.Part base = manifest.base();
        return manifest.increments().isEmpty()
                && (base == null || base.name().equals(baseName()) && lengthBytes(base) < 0);
    }

    private void save(AofManifest next) {
        disk.replace(manifestName(), textOf(next));
        manifest = next;
    }

    private byte[] textOf(AofManifest next) {
        return format.hasChecksums() ? next.textWithChecksum() : next.text();
    }

    /** Returns true if a file begins with an RDB, whatever its name is. */
    public boolean isRdb(AofManifest.Part file) {
        byte[] magic = new byte[RdbHeader.LENGTH_BYTES];
        int read = 0;
        try (ByteSource source = open(file)) {
            for (int count; read < magic.length && (count = source.read(magic, read, magic.length - read)) > 0; ) {
                read += count;
            }
        }
        return RdbHeader.parse(magic) != null || RdbHeader.isCompressed(magic);
    }

    /** Returns the length of a file, or -1 if it does not exist. */
    public long lengthBytes(AofManifest.Part part) {
        try (var source = disk.open(fileOf(part))) {
            return source == null ? -1 : source.lengthBytes();
        }
    }

    /**
     * Opens a file for reading.
     *
     * @throws CorruptAofException if it does not exist
     */
    public ByteSource open(AofManifest.Part part) {
        ByteSource source = disk.open(fileOf(part));
        if (source == null) {
            throw new CorruptAofException(
                    "Can't open the append log file " + path(part) + " for reading: No such file or directory");
        }
        return source;
    }

    /** Opens the newest incremental file for appending. Creates one if there is none in the node's format. */
    Disk.Appender openIncrement() {
        if (manifest.increments().isEmpty() || manifest.newestIncrement().checksums() != format.hasChecksums()) {
            return createIncrement(format.firstBytes(true));
        }
        return openNewest();
    }

    /** Opens the newest incremental file for appending, whatever its format is. */
    Disk.Appender openNewest() {
        openPart = manifest.newestIncrement();
        return disk.append(fileOf(openPart));
    }

    /** Returns the incremental file that was opened or created last. */
    AofManifest.Part openPart() {
        return Objects.requireNonNull(openPart);
    }

    /** Creates an incremental file and adds it to the manifest. */
    Disk.Appender createIncrement(byte[] first) {
        AofManifest.Part before = openPart;
        Disk.Appender file = createUnlistedIncrement(first);
        try {
            save(withIncrement());
        } catch (UncheckedIOException e) {
            openPart = before;
            file.close();
            throw e;
        }
        return file;
    }

    /** Creates an incremental file that stays out of the manifest until {@link #installBase}. */
    Disk.Appender createUnlistedIncrement(byte[] first) {
        Disk.Appender file = disk.create(fileOf(withIncrement().newestIncrement()));
        if (first.length > 0) {
            try {
                file.write(first, 0, first.length);
                file.sync();
            } catch (UncheckedIOException e) {
                file.close();
                throw e;
            }
        }
        openPart = withIncrement().newestIncrement();
        return file;
    }

    /** Records that an incremental file has commands without checksums. */
    public void dropChecksums(AofManifest.Part increment) {
        save(manifest.withoutChecksums(increment));
    }

    private AofManifest withIncrement() {
        return manifest.withIncrement(baseName(), format.hasChecksums());
    }

    Disk.Appender createBase() {
        removeUnlistedBase();
        return disk.create(tempBaseName());
    }

    /** Frees the space of a base that has its name, but that a failure or a crash has kept out of the manifest. */
    void removeUnlistedBase() {
        AofManifest.Part next =
                Objects.requireNonNull(manifest.withBase(baseName(), config.flag(ConfigKey.AOF_USE_RDB_PREAMBLE), 0)
                        .base());
        if (format.hasChecksums()
                && lengthBytes(next) >= 0
                && Arrays.equals(disk.read(manifestName()), textOf(manifest))) {
            disk.deleteTemporary(fileOf(next));
        }
    }

    /** Deletes the temporary base of a failed or interrupted rewrite. */
    void removeTemporary() {
        disk.deleteTemporary(tempBaseName());
    }

    /**
     * Replaces the old base and incremental files with the new, durable base.
     *
     * @param unlisted true if the newest incremental file was created by {@link #createUnlistedIncrement}
     * @param increments the number of incremental files to keep: 1, or 0 if the AOF is off
     */
    void installBase(boolean asRdb, boolean unlisted, int increments) {
        AofManifest next = withBase(asRdb, unlisted, increments);
        disk.rename(tempBaseName(), fileOf(Objects.requireNonNull(next.base())));
        save(next);
    }

    private AofManifest withBase(boolean asRdb, boolean unlisted, int increments) {
        return (unlisted ? withIncrement() : manifest).withBase(baseName(), asRdb, increments);
    }

    // ---- the same changes in the background

    AofFileChange newChange() {
        return new AofFileChange(disk, inDirectory("temp-next-" + baseName()));
    }

    /** Runs {@code change} and then {@link #createIncrement}, without opening the file. */
    void createIncrement(AofFileChange change, byte[] first, Consumer<@Nullable Throwable> onDone) {
        AofManifest next = withIncrement();
        save(change.replace(fileOf(next.newestIncrement()), first), next, onDone);
    }

    /** Like {@link #installBase(boolean, boolean, int)}, for an AOF that is on. */
    void installBase(AofFileChange change, boolean asRdb, boolean unlisted, Consumer<@Nullable Throwable> onDone) {
        AofManifest next = withBase(asRdb, unlisted, 1);
        save(change.rename(tempBaseName(), fileOf(Objects.requireNonNull(next.base()))), next, onDone);
    }

    void removeHistory(AofFileChange change, Consumer<@Nullable Throwable> onDone) {
        if (config.flag(ConfigKey.AOF_DISABLE_AUTO_GC)) {
            change.start(onDone);
            return;
        }
        Runnable delete = () -> manifest.history().forEach(part -> disk.deleteAsync(fileOf(part)));
        change.step(delete, next -> {
            delete.run();
            next.accept(null);
        });
        save(change, manifest.withoutHistory(), onDone);
    }

    private void save(AofFileChange change, AofManifest next, Consumer<@Nullable Throwable> onDone) {
        change.replace(manifestName(), textOf(next)).start(failure -> {
            manifest = failure == null ? next : manifest;
            onDone.accept(failure);
        });
    }

    // ---- deletion

    /** Deletes the history files. After a disk error they are deleted on a later call. */
    void removeHistory() {
        if (manifest.history().isEmpty() || config.flag(ConfigKey.AOF_DISABLE_AUTO_GC)) {
            return;
        }
        manifest.history().forEach(part -> disk.deleteAsync(fileOf(part)));
        AofManifest next = manifest.withoutHistory();
        save(next);
    }

    /** Replaces all files with empty ones. */
    void replaceWithEmpty() {
        createBase().close();
        createUnlistedIncrement(format.firstBytes(true)).close();
        installBase(false, true, 1);
        removeHistory();
    }

    /** Deletes all files, when the node is reset. */
    void removeAll() {
        String directory = inDirectory("");
        for (String name : disk.list(config.aofPrefix())) {
            if (name.startsWith(directory)) {
                disk.delete(name);
            }
        }
        manifest = AofManifest.EMPTY;
    }

    AofFormat format() {
        return format;
    }
}
