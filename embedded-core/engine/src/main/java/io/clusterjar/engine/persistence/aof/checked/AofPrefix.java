package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.aof.AofFiles;
import io.clusterjar.engine.persistence.aof.AofManifest;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The intact start of an AOF with a damaged incremental file, on a stopped node. */
public final class AofPrefix {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final AofFiles files;
    /** The index of the damaged file among the incremental ones. */
    private final int damaged;

    private final long validBytes;

    private AofPrefix(AofFiles files, int damaged, long validBytes) {
        this.files = files;
        this.damaged = damaged;
        this.validBytes = validBytes;
    }

    /** Returns null if no checksum of an incremental file locates the damage. */
    public static @Nullable AofPrefix find(Disk disk, ServerConfig config) {
        AofFiles files = new AofFiles(disk, config);
        files.readManifest();
        List<AofManifest.Part> increments = files.manifest().increments();
        if (files.manifest().parts().stream().anyMatch(part -> files.lengthBytes(part) < 0)) {
            return null;
        }
        for (int i = 0; i < increments.size() && increments.get(i).checksums(); i++) {
            try (AofFileCheck check = new AofFileCheck(files.open(increments.get(i)), 0, AofStamp.NONE)) {
                check.check(Long.MAX_VALUE);
                if (check.isDamaged() || (check.validBytes() < check.lengthBytes() && i < increments.size() - 1)) {
                    return new AofPrefix(files, i, check.validBytes());
                }
            }
        }
        return null;
    }

    /** Copies everything from the damage on, durably. {@code names} gives the name of the copy of each file. */
    public void copyRest(UnaryOperator<String> names) {
        List<AofManifest.Part> increments = files.manifest().increments();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int i = damaged; i < increments.size(); i++) {
            try (ByteSource source = files.open(increments.get(i));
                    Disk.Appender copy = files.disk().create(names.apply(files.fileOf(increments.get(i))))) {
                source.skip(i == damaged ? validBytes : 0);
                for (int count; (count = source.read(buffer, 0, buffer.length)) > 0; ) {
                    copy.write(buffer, 0, count);
                }
                copy.sync();
            }
        }
    }

    /** Removes everything from the damage on. The damaged file comes last, so a crash never leaves a hole. */
    public void cutRest() {
        List<AofManifest.Part> increments = files.manifest().increments();
        for (int i = increments.size() - 1; i >= damaged; i--) {
            String name = files.fileOf(increments.get(i));
            if (i > damaged || validBytes == 0) {
                files.disk().replace(name, AofBatch.of(Bytes.EMPTY, 0));
                continue;
            }
            try (Disk.Appender file = files.disk().append(name)) {
                file.truncate(validBytes);
                file.sync();
            }
        }
    }
}
