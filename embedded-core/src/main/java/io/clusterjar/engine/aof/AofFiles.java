package io.clusterjar.engine.aof;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.persistence.Disk;
import java.io.UncheckedIOException;

/**
 * The files of an append-only file, in a folder of their own: {@code appenddirname}. Each change of what they are is
 * one replacement of the manifest, so that after a crash either the files before it or those after it are loaded.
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

    /** Where a base is written before it takes its place; others may keep their logs in the same folder. */
    private String temporary() {
        return inFolder("temp-rewriteaof-" + baseName());
    }

    private String manifestName() {
        return inFolder(baseName() + ".manifest");
    }

    /** The path of one of the files, for messages. */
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
     * Finds out which files there are, and changes none.
     *
     * @throws CorruptAof when the manifest makes no sense
     */
    void find() {
        byte[] text = disk.read(manifestName());
        AofManifest found =
                text == null ? AofManifest.EMPTY : AofManifest.parse(text, disk.path() + "/" + manifestName());
        manifest = found.after(manifest.lastIncrement());
    }

    /**
     * {@link #find} for whoever loads them: a single file, as older servers write it, is moved in. Nobody else may do that,
     * for what is moved in and not loaded is deleted with the next base.
     */
    void findToLoad() {
        find();
        if (disk.list().contains(baseName()) && isForOldFile()) {
            AofManifest.Part old = new AofManifest.Part(baseName(), 1);
            save(manifest.withOldFile(old));
            disk.rename(baseName(), fileOf(old));
        }
    }

    /** Whether the old single file has not been moved in yet, or not to the end. */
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

    /** The length of a file, -1 when there is none. */
    long lengthBytes(AofManifest.Part part) {
        try (var source = disk.open(fileOf(part))) {
            return source == null ? -1 : source.lengthBytes();
        }
    }

    /** Opens the newest increment for appending; there is one after it. */
    Disk.Appender openIncrement() {
        if (manifest.increments().isEmpty()) {
            return beginIncrement();
        }
        return disk.append(fileOf(manifest.newestIncrement()));
    }

    /** Begins another increment, which is part of what is loaded from now on. */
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

    /** Begins an increment that is not loaded before {@link #putBaseInPlace} has put a base before it. */
    Disk.Appender beginApart() {
        return disk.create(fileOf(manifest.withIncrement(baseName()).newestIncrement()));
    }

    /** A base on its way. */
    Disk.Appender createBase() {
        return disk.create(temporary());
    }

    /** Removes a base that came to nothing, or that a process has left that ended. */
    void removeTemporary() {
        disk.delete(temporary());
    }

    /**
     * Puts the base that was written, and lasts, in the place of all but the newest increment.
     *
     * @param asRdb whether it is an RDB
     * @param apart whether the newest increment was begun by {@link #beginApart}
     * @param increments how many increments are kept: 1, or 0 when none is written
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

    /** Deletes what was replaced; what is left, for the disk fails, is deleted another time. */
    void removeHistory() {
        if (manifest.history().isEmpty() || config.flag(ConfigKey.AOF_DISABLE_AUTO_GC)) {
            return;
        }
        manifest.history().forEach(part -> disk.deleteLater(fileOf(part)));
        AofManifest next = manifest.withoutHistory();
        save(next);
    }

    /** Removes all, for a node that begins anew. */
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
