package io.clusterjar.persistence;

import io.clusterjar.base.Memory;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.store.Keyspace;
import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.List;
import java.util.function.IntSupplier;

/** RDB files as byte arrays, for tests that inspect or corrupt them. */
final class RdbBytes {
    static final RdbInfo INFO = RdbInfo.of("7.2.4", 1_700_000_000_000L, 1000);

    private RdbBytes() {}

    static byte[] of(Keyspace keyspace) {
        return of(keyspace, List.of(), ServerConfig.redisDefaults());
    }

    static byte[] of(Keyspace keyspace, Collection<byte[]> functions, ServerConfig config) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Snapshot.write(keyspace, functions, INFO, config, Memory.PLENTY, bytes::write);
        return bytes.toByteArray();
    }

    /** Returns a source that delivers at most {@code chunkBytes} per read. */
    static Source inPieces(byte[] file, IntSupplier pieceBytes) {
        Source whole = Source.of(file);
        return new Source() {
            @Override
            public int read(byte[] into, int offset, int length) {
                return whole.read(into, offset, Math.min(length, pieceBytes.getAsInt()));
            }

            @Override
            public long lengthBytes() {
                return whole.lengthBytes();
            }

            @Override
            public void close() {
                whole.close();
            }
        };
    }
}
