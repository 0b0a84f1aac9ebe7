package io.clusterjar.engine.replication;

import io.clusterjar.engine.persistence.rdb.RdbHeader;
import io.clusterjar.engine.port.disk.ByteSource;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A received RDB whose header can be examined before it is loaded. A read failure is deferred to the load. */
final class PeekedRdb implements ByteSource {
    private final ByteSource rdb;
    private final byte[] header = new byte[RdbHeader.LENGTH_BYTES];
    private int headerBytes;
    private int at;
    private @Nullable UncheckedIOException failure;

    PeekedRdb(ByteSource rdb) {
        this.rdb = rdb;
        try {
            for (int count = 0; count >= 0 && headerBytes < header.length; ) {
                count = rdb.read(header, headerBytes, header.length - headerBytes);
                headerBytes += Math.max(0, count);
            }
        } catch (UncheckedIOException e) {
            failure = e;
        }
    }

    byte[] header() {
        return Arrays.copyOf(header, headerBytes);
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        if (failure != null) {
            throw failure;
        }
        if (at == headerBytes) {
            return rdb.read(into, offset, length);
        }
        int count = Math.min(length, headerBytes - at);
        System.arraycopy(header, at, into, offset, count);
        at += count;
        return count;
    }

    @Override
    public long lengthBytes() {
        return rdb.lengthBytes();
    }

    @Override
    public void close() {
        rdb.close();
    }
}
