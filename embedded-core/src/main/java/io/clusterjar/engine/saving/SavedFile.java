package io.clusterjar.engine.saving;

import io.clusterjar.base.Memory;
import io.clusterjar.engine.Load;
import io.clusterjar.persistence.CorruptRdb;
import io.clusterjar.persistence.RdbLoader;
import io.clusterjar.persistence.RdbReader;
import io.clusterjar.persistence.Source;
import java.util.function.Consumer;

/** The start-up load of {@code dbfilename} into empty databases. */
public final class SavedFile implements Load {
    private final String path;
    private final Source file;
    private final RdbLoader loader;
    private final RdbReader reader;
    private final Consumer<RdbLoader> whenLoaded;
    private final LoadingLog log;

    /**
     * Prepares the load.
     *
     * @param path the name of the file in messages
     * @param file closed when the load ends
     * @param whenLoaded called after each step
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
