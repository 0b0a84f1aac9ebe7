package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import java.util.function.Consumer;

/** The start-up load of {@code dbfilename} into empty databases. */
public final class RdbFileLoad implements DatasetLoader {
    private final String path;
    private final ByteSource file;
    private final RdbLoader loader;
    private final RdbReader reader;
    private final Consumer<RdbLoader> onProgress;
    private final LoadingLog log;

    /**
     * Prepares the load.
     *
     * @param path the name of the file in messages
     * @param file closed when the load ends
     * @param onProgress called after each step
     */
    RdbFileLoad(
            String path,
            ByteSource file,
            RdbLoader loader,
            Memory memory,
            Consumer<RdbLoader> onProgress,
            LoadingLog log) {
        this.path = path;
        this.file = file;
        this.loader = loader;
        this.onProgress = onProgress;
        this.log = log;
        reader = new RdbReader(file, loader, loader.limits(), memory);
    }

    public RdbLoader loader() {
        return loader;
    }

    @Override
    public boolean load(long bytes) {
        boolean finished;
        try {
            finished = reader.read(bytes);
        } catch (CorruptRdbException corrupt) {
            throw corrupt.withFile(path);
        }
        onProgress.accept(loader);
        log.logMetadata(loader);
        if (finished) {
            log.logRdbLoaded(loader);
            log.logLoadedFrom("disk");
            close();
        }
        return finished;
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
