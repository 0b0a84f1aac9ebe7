package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.Keyspace;
import java.util.Collection;

/**
 * Writes and loads a complete RDB synchronously. Both directions stream the data, so only one chunk of the file is in
 * memory.
 */
public final class RdbSnapshots {
    private RdbSnapshots() {}

    /**
     * Writes an RDB in the dialect of the profile and returns its length.
     *
     * @param functions the sources of the function libraries
     * @param memory limits temporary buffers
     */
    public static long write(
            Keyspace keyspace,
            Collection<byte[]> functions,
            RdbInfo info,
            ServerConfig config,
            Memory memory,
            RdbSink sink) {
        RdbWriter writer = new RdbWriter(sink, config.profile().rdbDialect(), config, memory, info.createdMs());
        writer.begin(info.auxiliary());
        functions.forEach(writer::function);
        keyspace.auxiliary().forEach(writer::moduleAuxiliary);
        write(keyspace, writer);
        return writer.lengthBytes();
    }

    /** Writes all keys through a writer that has already written its header. */
    public static void write(Keyspace keyspace, KeyspaceWriter writer) {
        for (int i = 0; i < keyspace.count(); i++) {
            Database database = keyspace.db(i);
            if (database.size() > 0) {
                writer.database(i, database.size(), database.expiresCount());
                database.forEachWhile(entry -> {
                    writer.entry(entry);
                    return true;
                });
            }
        }
        writer.end();
    }

    /**
     * Loads a file, and returns false if it does not exist. The file is never modified.
     *
     * @throws CorruptRdbException if the file is damaged; the message names the file and offset
     * @throws java.io.UncheckedIOException if the file cannot be read or {@code memory} is exhausted
     */
    public static boolean load(Disk disk, String name, RdbLoader loader, Memory memory) {
        try (ByteSource file = disk.open(name)) {
            if (file != null) {
                new RdbReader(file, loader, loader.limits(), memory).read();
            }
            return file != null;
        } catch (CorruptRdbException corrupt) {
            throw corrupt.withFile(disk.path() + "/" + name);
        }
    }
}
