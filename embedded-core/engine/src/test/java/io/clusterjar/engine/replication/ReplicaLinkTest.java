package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.core.EngineFixture;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.testing.Allocated;
import org.junit.jupiter.api.Test;

class ReplicaLinkTest {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int CHUNKS = 40;

    private static final class UnbufferedStream extends DirectStream {
        private long sentBytes;

        UnbufferedStream() {
            super(new Address("127.0.0.1", 1), new Address("127.0.0.1", 2), "replica", StreamPlane.CLIENT);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            sentBytes += length;
        }
    }

    @Test
    void shouldReleaseTheBufferedStreamWhenTheReplicaGoesOnline() {
        UnbufferedStream stream = new UnbufferedStream();
        ReplicaLink link =
                new ReplicaLink(new EngineFixture().engine().acceptor().onAccept(stream));
        byte[] chunk = new byte[CHUNK_BYTES];
        long before = Allocated.inUseBytes();
        link.startBuffering();
        for (int i = 0; i < CHUNKS; i++) {
            link.feed(chunk, 0, CHUNK_BYTES);
        }
        assertThat(stream.sentBytes).isZero();
        link.putOnline(0);
        assertThat(stream.sentBytes).isEqualTo((long) CHUNKS * CHUNK_BYTES);
        assertThat(Allocated.inUseBytes() - before).isLessThan(CHUNKS * CHUNK_BYTES / 2);
        assertThat(link.isOnline()).isTrue();
    }
}
