package io.clusterjar.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.EngineFixture;
import io.clusterjar.net.Address;
import io.clusterjar.net.DirectStream;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.testing.Allocated;
import org.junit.jupiter.api.Test;

class ReplicaLinkTest {
    private static final int PIECE_BYTES = 1 << 20;
    private static final int PIECES = 40;

    private static final class Straight extends DirectStream {
        private long sentBytes;

        Straight() {
            super(new Address("127.0.0.1", 1), new Address("127.0.0.1", 2), "replica", StreamPlane.CLIENT);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            sentBytes += length;
        }
    }

    @Test
    void shouldKeepNothingOfTheStreamForAReplicaThatIsOnline() {
        Straight stream = new Straight();
        ReplicaLink link = new ReplicaLink(new EngineFixture().engine().onAccept(stream));
        byte[] piece = new byte[PIECE_BYTES];
        long before = Allocated.inUseBytes();
        link.awaitsSnapshot();
        for (int i = 0; i < PIECES; i++) {
            link.feed(piece, 0, PIECE_BYTES);
        }
        assertThat(stream.sentBytes).isZero();
        link.goesOnline(0);
        assertThat(stream.sentBytes).isEqualTo((long) PIECES * PIECE_BYTES);
        assertThat(Allocated.inUseBytes() - before).isLessThan(PIECES * PIECE_BYTES / 2);
        assertThat(link.isOnline()).isTrue();
    }
}
