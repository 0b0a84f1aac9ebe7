package io.clusterjar.engine.saving;

import io.clusterjar.base.Memory;
import io.clusterjar.engine.Load;
import io.clusterjar.persistence.CorruptRdb;
import io.clusterjar.persistence.RdbLoader;
import io.clusterjar.persistence.RdbReader;
import io.clusterjar.persistence.Source;
import java.util.function.Consumer;

/** The file of {@code dbfilename}, being loaded into empty databases when a node starts. */
public final class SavedFile implements Load {
    private final String path;
    private final Source file;
    private final RdbLoader loader;
    private final RdbReader reader;
    private final Consumer<RdbLoader> whenLoaded;
    private final LoadingLog log;

    /**
     * Has loaded nothing yet.
     *
     * @param path how messages call {@code file}, which is closed at the end
     * @param whenLoaded hears of each piece
     */
    SavedFile(
            String path, Source file, RdbLoader loader, Memory memory, Consumer<RdbLoader> whenLoaded, LoadingLog log) {
        this.path = path;
        this.file = file;
        this.loader = loader;
        this.whenLoaded = whenLoaded;
        this.log = log;
        reader = new RdbReader(file, loader, loader.limits(), memory);
    }

    /** What it said so far. */
    public RdbLoader loader() {
        return loader;
    }

    @Override
    public boolean load(long bytes) {
        boolean all;
        try {
            all = reader.read(bytes);
        } catch (CorruptRdb corrupt) {
            throw corrupt.in(path);
        }
        whenLoaded.accept(loader);
        log.look(loader);
        if (all) {
            log.ended(loader);
            log.loadedFrom("disk");
            close();
        }
        return all;
    }

    @Override
    public long totalBytes() {
        return file.lengthBytes();
    }

    @Override
    public long loadedBytes() {
        return reader.offset();
    }

    @Override
    public long entries() {
        return loader.loaded() + loader.expired().size();
    }

    @Override
    public void close() {
        file.close();
    }
}
