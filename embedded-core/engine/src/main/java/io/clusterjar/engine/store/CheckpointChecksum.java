package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.util.zip.CRC32C;

/** The checksum of a checkpoint: a CRC32C over the checksums of its blocks, in order. */
final class CheckpointChecksum {
    private final CRC32C crc = new CRC32C();
    private final byte[] bytes = new byte[Long.BYTES];

    void add(long blockChecksum) {
        Bytes.putLongLe(bytes, 0, blockChecksum);
        crc.update(bytes);
    }

    /** Returns the checksum as it is stored at the end of the file. */
    byte[] bytes() {
        Bytes.putLongLe(bytes, 0, crc.getValue());
        return bytes;
    }
}
