package io.clusterjar.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.StringValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class GradualSnapshotTest {
    private static final int KEYS = 2000;

    @Test
    void shouldStopWhenItsTimeIsOver() {
        Keyspace keyspace = new Keyspace(1, 1, false);
        for (int i = 0; i < KEYS; i++) { // compressible values take long to write but produce few bytes
            keyspace.db(0).put(Bytes.latin1("key:" + i), StringValue.of(Bytes.latin1("again ".repeat(100))), false);
        }
        GradualSnapshot snapshot = new GradualSnapshot(
                keyspace, List.of(), RdbInfo.of("", 0, 0), new ServerConfig(), Memory.PLENTY, (b, o, n) -> {}, false);
        boolean over = false;
        for (long written = 0; !over; written = snapshot.keysWritten()) {
            over = snapshot.write(Integer.MAX_VALUE / 2, () -> true);
            assertThat(snapshot.keysWritten()).isBetween(written, written + 1);
        }
        assertThat(snapshot.keysWritten()).isEqualTo(KEYS);
    }
}
