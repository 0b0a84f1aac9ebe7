package io.clusterjar.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Memory;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.DirectStream;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.RdbReader;
import io.clusterjar.persistence.Snapshot;
import io.clusterjar.persistence.Source;
import io.clusterjar.persistence.Spool;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.StringValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Writes, transfers and reads a snapshot that exceeds the maximum array size. To save memory, all keys and the fake
 * file share one value array.
 */
@Tag("once")
@Tag("slow")
class LargeSnapshotTest {
    private static final int VALUE_BYTES = 1 << 26;
    private static final int KEYS = 33;
    private static final long MIN_LENGTH_BYTES = (long) VALUE_BYTES * KEYS; // just over 2^31

    /** A single-file disk that stores large writes by reference, or only counts bytes. */
    private static final class OneFile implements Disk {
        private final boolean keeps;
        private final List<byte[]> pieces = new ArrayList<>();
        private long lengthBytes;

        OneFile(boolean keeps) {
            this.keeps = keeps;
        }

        @Override
        public Appender create(String name) {
            return new Appender() {
                @Override
                public void write(byte[] bytes, int offset, int length) {
                    lengthBytes += length;
                    if (keeps) {
                        pieces.add(length == bytes.length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length));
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
        public Source open(String name) {
            return new Source() {
                private int piece;
                private int at;

                @Override
                public int read(byte[] into, int offset, int length) {
                    while (piece < pieces.size() && at == pieces.get(piece).length) {
                        piece++;
                        at = 0;
                    }
                    if (piece == pieces.size()) {
                        return -1;
                    }
                    int count = Math.min(length, pieces.get(piece).length - at);
                    System.arraycopy(pieces.get(piece), at, into, offset, count);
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

    private static OneFile written() {
        Keyspace keyspace = new Keyspace(1, 1, false);
        StringValue value = StringValue.text(new byte[VALUE_BYTES]);
        for (int i = 0; i < KEYS; i++) {
            keyspace.db(0).put(new byte[] {'k', (byte) ('A' + i)}, value, false);
        }
        ServerConfig config = ServerConfig.redisDefaults();
        config.set(ConfigKey.RDBCOMPRESSION, false);
        OneFile file = new OneFile(true);
        long length = Snapshot.write(
                keyspace, List.of(), RdbInfo.of("7.2.4", 1, 1), config, Memory.PLENTY, file.create("dump.rdb")::write);
        assertThat(length).isEqualTo(file.lengthBytes).isGreaterThan(MIN_LENGTH_BYTES);
        return file;
    }

    @Test
    void shouldReachTheReplicaWholeWhenNoArrayCouldHoldIt() {
        OneFile file = written();

        int[] read = new int[1];
        try (Source source = file.open("dump.rdb")) {
            long length =
                    new RdbReader(source, (db, key, value, at, idle, use) -> read[0]++, EncodingLimits.DEFAULT).read();
            assertThat(length).isEqualTo(file.lengthBytes);
        }
        assertThat(read[0]).isEqualTo(KEYS);

        OneFile kept = new OneFile(false);
        Incoming incoming = Incoming.announced("$" + file.lengthBytes, new Spool(kept, "sync"));
        Transfer transfer = new Transfer(new Straight(incoming), file.open("dump.rdb"), new byte[0], 0, 0);
        assertThat(transfer.send(0)).isTrue();
        assertThat(transfer.sentBytes()).isEqualTo(file.lengthBytes);
        assertThat(incoming.isComplete()).isTrue();
        assertThat(incoming.receivedBytes()).isEqualTo(incoming.lengthBytes()).isEqualTo(kept.lengthBytes);
    }

    private static final class Straight extends DirectStream {
        private final Incoming to;

        Straight(Incoming to) {
            super(new Address("127.0.0.1", 1), new Address("127.0.0.1", 2), "client", StreamPlane.REPLICATION);
            this.to = to;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            assertThat(to.receive(bytes, offset, length)).isEqualTo(length);
        }
    }
}
