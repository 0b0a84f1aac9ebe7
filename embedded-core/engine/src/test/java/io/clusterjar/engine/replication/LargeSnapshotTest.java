package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Writes, transfers and reads a snapshot that exceeds the maximum array size. To save memory, all keys and the fake
 * file share one value array.
 */
@Tag("slow")
class LargeSnapshotTest {
    private static final int VALUE_BYTES = 1 << 26;
    private static final int KEYS = 33;
    private static final long MIN_LENGTH_BYTES = (long) VALUE_BYTES * KEYS; // just over 2^31

    /** A single-file disk that stores large writes by reference, or only counts bytes. */
    private static final class SingleFileDisk implements Disk {
        private final boolean retainsData;
        private final List<byte[]> chunks = new ArrayList<>();
        private long lengthBytes;

        SingleFileDisk(boolean retainsData) {
            this.retainsData = retainsData;
        }

        @Override
        public Appender create(String name) {
            return new Appender() {
                @Override
                public void write(byte[] bytes, int offset, int length) {
                    lengthBytes += length;
                    if (retainsData) {
                        chunks.add(length == bytes.length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length));
                    }
                }

                @Override
                public void sync() {}

                @Override
                public long lengthBytes() {
                    return lengthBytes;
                }

                @Override
                public void truncate(long newLengthBytes) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public ByteSource open(String name) {
            return new ByteSource() {
                private int chunk;
                private int at;

                @Override
                public int read(byte[] into, int offset, int length) {
                    while (chunk < chunks.size() && at == chunks.get(chunk).length) {
                        chunk++;
                        at = 0;
                    }
                    if (chunk == chunks.size()) {
                        return -1;
                    }
                    int count = Math.min(length, chunks.get(chunk).length - at);
                    System.arraycopy(chunks.get(chunk), at, into, offset, count);
                    at += count;
                    return count;
                }

                @Override
                public long lengthBytes() {
                    return lengthBytes;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void replace(String name, byte[] content, boolean sync) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Appender append(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rename(String from, String to) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(String name) {}

        @Override
        public List<String> list() {
            return List.of();
        }

        @Override
        public String path() {
            return "/one";
        }
    }

    private static SingleFileDisk writeSnapshot() {
        Keyspace keyspace = new Keyspace(1, 1, false);
        StringValue value = StringValue.text(new byte[VALUE_BYTES]);
        for (int i = 0; i < KEYS; i++) {
            keyspace.db(0).put(new byte[] {'k', (byte) ('A' + i)}, value, false);
        }
        ServerConfig config = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);
        config.set(ConfigKey.RDBCOMPRESSION, false);
        SingleFileDisk file = new SingleFileDisk(true);
        long length = RdbSnapshots.write(
                keyspace,
                List.of(),
                RdbInfo.of("7.2.4", 1, 1),
                config,
                Memory.UNLIMITED,
                file.create("dump.rdb")::write);
        assertThat(length).isEqualTo(file.lengthBytes).isGreaterThan(MIN_LENGTH_BYTES);
        return file;
    }

    @Test
    void shouldTransferASnapshotLargerThanAnArray() {
        SingleFileDisk file = writeSnapshot();

        int[] read = new int[1];
        try (ByteSource source = file.open("dump.rdb")) {
            long length =
                    new RdbReader(source, (db, key, value, at, idle, use) -> read[0]++, EncodingLimits.DEFAULT).read();
            assertThat(length).isEqualTo(file.lengthBytes);
        }
        assertThat(read[0]).isEqualTo(KEYS);

        SingleFileDisk replicaDisk = new SingleFileDisk(false);
        RdbReceiver receiver = RdbReceiver.fromHeader("$" + file.lengthBytes, new RdbSpool(replicaDisk, "sync"));
        RdbSender transfer = new RdbSender(new UnbufferedStream(receiver), file.open("dump.rdb"), new byte[0], 0, 0);
        assertThat(transfer.send(0)).isTrue();
        assertThat(transfer.sentBytes()).isEqualTo(file.lengthBytes);
        assertThat(receiver.isComplete()).isTrue();
        assertThat(receiver.receivedBytes()).isEqualTo(receiver.lengthBytes()).isEqualTo(replicaDisk.lengthBytes);
    }

    private static final class UnbufferedStream extends DirectStream {
        private final RdbReceiver to;

        UnbufferedStream(RdbReceiver to) {
            super(new Address("127.0.0.1", 1), new Address("127.0.0.1", 2), "client", StreamPlane.REPLICATION);
            this.to = to;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            assertThat(to.receive(bytes, offset, length)).isEqualTo(length);
        }
    }
}
