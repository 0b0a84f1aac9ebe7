package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncrementalSnapshotTest {
    private static final int KEYS = 2000;

    @Test
    void shouldYieldWhenTimeSliceExpires() {
        Keyspace keyspace = new Keyspace(1, 1, false);
        for (int i = 0; i < KEYS; i++) { // compressible values take long to write but produce few bytes
            keyspace.db(0).put(Bytes.latin1("key:" + i), StringValue.of(Bytes.latin1("again ".repeat(100))), false);
        }
        IncrementalSnapshot snapshot = new IncrementalSnapshot(
                keyspace,
                List.of(),
                RdbInfo.of("", 0, 0),
                new ServerConfig(),
                Memory.UNLIMITED,
                (b, o, n) -> {},
                RdbDialect.REDIS_7_2);
        boolean done = false;
        for (long written = 0; !done; written = snapshot.keysWritten()) {
            done = snapshot.write(Integer.MAX_VALUE / 2, () -> true);
            assertThat(snapshot.keysWritten()).isBetween(written, written + 1);
        }
        assertThat(snapshot.keysWritten()).isEqualTo(KEYS);
    }
}
