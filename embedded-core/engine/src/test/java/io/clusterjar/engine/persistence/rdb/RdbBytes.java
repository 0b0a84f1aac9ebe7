package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.Keyspace;
import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.List;
import java.util.function.IntSupplier;

/** RDB files as byte arrays, for tests that inspect or corrupt them. */
final class RdbBytes {
    static final RdbInfo INFO = RdbInfo.of("7.2.4", 1_700_000_000_000L, 1000);

    private RdbBytes() {}

    static byte[] of(Keyspace keyspace) {
        return of(keyspace, List.of(), ServerConfig.redisDefaults(ServerProfile.REDIS_7_2));
    }

    static byte[] of(Keyspace keyspace, Collection<byte[]> functions, ServerConfig config) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbSnapshots.write(keyspace, functions, INFO, config, Memory.UNLIMITED, bytes::write);
        return bytes.toByteArray();
    }

    /** Returns a source that delivers at most {@code chunkBytes} per read. */
    static ByteSource chunked(byte[] file, IntSupplier chunkBytes) {
        ByteSource delegate = ByteSource.of(file);
        return new ByteSource() {
            @Override
            public int read(byte[] into, int offset, int length) {
                return delegate.read(into, offset, Math.min(length, chunkBytes.getAsInt()));
            }

            @Override
            public long lengthBytes() {
                return delegate.lengthBytes();
            }

            @Override
            public void close() {
                delegate.close();
            }
        };
    }
}
