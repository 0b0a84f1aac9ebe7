package io.clusterjar.engine.aof;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.persistence.Disk;
import java.io.UncheckedIOException;

/**
 * The files of a multi-part AOF in {@code appenddirname}. Every change to the file set is one atomic replacement of the
 * manifest, so a crash leaves either the old set or the new one.
 */
final class AofFiles {
    private final Disk disk;
    private final ServerConfig config;
    private AofManifest manifest = AofManifest.EMPTY;

    AofFiles(Disk disk, ServerConfig config) {
        this.disk = disk;
        this.config = config;
    }

    private String baseName() {
        return config.text(ConfigKey.APPENDFILENAME);
    }

    private String inFolder(String name) {
        return config.text(ConfigKey.APPENDDIRNAME) + "/" + name;
    }

    /** Returns the temporary name of a new base. It includes the AOF name, because servers may share the directory. */
    private String temporary() {
        return inFolder("temp-rewriteaof-" + baseName());
    }

    private String manifestName() {
        return inFolder(baseName() + ".manifest");
    }

    /** Returns the full path of a file, for messages. */
    String path(AofManifest.Part part) {
        return disk.path() + "/" + inFolder(part.name());
    }

    AofManifest manifest() {
        return manifest;
    }

    Disk disk() {
        return disk;
    }

    String fileOf(AofManifest.Part part) {
        return inFolder(part.name());
    }

    /**
     * Reads the manifest without changing any file.
     *
     * @throws CorruptAof if the manifest is invalid
     */
    void find() {
        byte[] text = disk.read(manifestName());
        AofManifest found =
                text == null ? AofManifest.EMPTY : AofManifest.parse(text, disk.path() + "/" + manifestName());
        manifest = found.after(manifest.lastIncrement());
    }

    /**
     * Reads the manifest and upgrades a legacy single-file AOF. Call this only before loading: an upgraded file that is
     * not loaded would be deleted by the next rewrite.
     */
    void findToLoad() {
        find();
        if (disk.list().contains(baseName()) && isForOldFile()) {
            AofManifest.Part old = new AofManifest.Part(baseName(), 1);
            save(manifest.withOldFile(old));
            disk.rename(baseName(), fileOf(old));
        }
    }

    /** Returns true if the upgrade of a legacy file has not started or was interrupted. */
    private boolean isForOldFile() {
        AofManifest.Part base = manifest.base();
        return manifest.increments().isEmpty()
                && (base == null
                        || base.name().equals(baseName()) && !disk.list().contains(fileOf(base)));
    }

    private void save(AofManifest next) {
        disk.replace(manifestName(), next.text());
        manifest = next;
    }

    /** Returns the length of a file, or -1 if it does not exist. */
    long lengthBytes(AofManifest.Part part) {
        try (var source = disk.open(fileOf(part))) {
            return source == null ? -1 : source.lengthBytes();
        }
    }

    /** Opens the newest incremental file for appending, creating one if necessary. */
    Disk.Appender openIncrement() {
        if (manifest.increments().isEmpty()) {
            return beginIncrement();
        }
        return disk.append(fileOf(manifest.newestIncrement()));
    }

    /** Creates an incremental file and adds it to the manifest. */
    Disk.Appender beginIncrement() {
        AofManifest next = manifest.withIncrement(baseName());
        Disk.Appender file = disk.create(fileOf(next.newestIncrement()));
        saveOrClose(next, file);
        return file;
    }

    private void saveOrClose(AofManifest next, Disk.Appender file) {
        try {
            save(next);
        } catch (UncheckedIOException e) {
            file.close();
            throw e;
        }
    }

    /** Creates an incremental file that stays out of the manifest until {@link #putBaseInPlace}. */
    Disk.Appender beginApart() {
        return disk.create(fileOf(manifest.withIncrement(baseName()).newestIncrement()));
    }

    Disk.Appender createBase() {
        return disk.create(temporary());
    }

    /** Deletes the temporary base of a failed or interrupted rewrite. */
    void removeTemporary() {
        disk.delete(temporary());
    }

    /**
     * Replaces the old base and incremental files with the new, durable base.
     *
     * @param apart true if the newest incremental file was created by {@link #beginApart}
     * @param increments the number of incremental files to keep: 1, or 0 if the AOF is off
     */
    void putBaseInPlace(boolean asRdb, boolean apart, int increments) {
        AofManifest from = apart ? manifest.withIncrement(baseName()) : manifest;
        AofManifest next = from.withBase(baseName(), asRdb, increments);
        AofManifest.Part base = next.base();
        if (base == null) {
            throw new IllegalStateException("the AOF has no base file");
        }
        disk.rename(temporary(), fileOf(base));
        save(next);
    }

    /** Deletes the history files. After a disk error they are deleted on a later call. */
    void removeHistory() {
        if (manifest.history().isEmpty() || config.flag(ConfigKey.AOF_DISABLE_AUTO_GC)) {
            return;
        }
        manifest.history().forEach(part -> disk.deleteLater(fileOf(part)));
        AofManifest next = manifest.withoutHistory();
        save(next);
    }

    /** Deletes all files, when the node is reset. */
    void removeAll() {
        String folder = inFolder("");
        for (String name : disk.list()) {
            if (name.startsWith(folder)) {
                disk.delete(name);
            }
        }
        manifest = AofManifest.EMPTY;
    }
}
