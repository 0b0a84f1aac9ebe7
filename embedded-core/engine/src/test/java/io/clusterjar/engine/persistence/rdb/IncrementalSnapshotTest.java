package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Allocated;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IncrementalSnapshotTest {
    private static final int KEYS = 2000;
    private static final int MANY_KEYS = 20_000;

    @Test
    void shouldYieldWhenTimeSliceExpires() {
        Keyspace keyspace = new Keyspace(1, 1, false);
        for (int i = 0; i < KEYS; i++) { // compressible values take long to write but produce few bytes
            keyspace.db(0).put(Bytes.latin1("key:" + i), StringValue.of(Bytes.latin1("again ".repeat(100))), false);
        }
        IncrementalSnapshot snapshot = snapshot(keyspace);
        boolean done = false;
        for (long written = 0; !done; written = snapshot.keysWritten()) {
            done = snapshot.write(Integer.MAX_VALUE / 2, () -> true);
            assertThat(snapshot.keysWritten()).isBetween(written, written + 1);
        }
        assertThat(snapshot.keysWritten()).isEqualTo(KEYS);
    }

    /** A collection during a save stops all clients. */
    @ParameterizedTest
    @EnumSource(names = {"STRING", "HASH", "SET", "ZSET", "LIST", "STREAM"})
    void shouldLeaveLittleGarbageWhenValuesAreSmall(ValueType type) {
        Keyspace keyspace = new Keyspace(1, 1, false);
        for (int i = 0; i < MANY_KEYS; i++) {
            keyspace.db(0).put(Bytes.latin1("key:" + i), small(type), false);
            keyspace.inlineValues();
        }
        snapshot(keyspace).write(Integer.MAX_VALUE / 2, () -> false); // loads the classes
        IncrementalSnapshot snapshot = snapshot(keyspace);

        long bytes = Allocated.bytes(() -> snapshot.write(Integer.MAX_VALUE / 2, () -> false));

        assertThat(snapshot.keysWritten()).isEqualTo(MANY_KEYS);
        assertThat(bytes / MANY_KEYS).isLessThan(type == ValueType.STREAM ? 48 : 8);
    }

    private static Value small(ValueType type) {
        Listpack pair = new Listpack();
        pair.append(Bytes.latin1("name"));
        pair.append(Bytes.latin1("1"));
        StreamValue stream = new StreamValue();
        stream.append(new StreamId(1, 0), Args.of(Bytes.latin1("name"), Bytes.latin1("1")), 0, 4096, 100);
        return switch (type) {
            case HASH -> new HashValue(pair);
            case SET -> new SetValue(pair);
            case ZSET -> new SortedSetValue(pair);
            case LIST -> ListValue.of(List.of(pair), -2);
            case STREAM -> stream;
            default -> StringValue.of(Bytes.latin1("text"));
        };
    }

    private static IncrementalSnapshot snapshot(Keyspace keyspace) {
        return new IncrementalSnapshot(
                keyspace,
                List.of(),
                RdbInfo.of("", 0, 0),
                new ServerConfig(),
                Memory.UNLIMITED,
                (b, o, n) -> {},
                RdbDialect.REDIS_7_2);
    }
}
