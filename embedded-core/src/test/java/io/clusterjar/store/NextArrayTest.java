package io.clusterjar.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NextArrayTest {
    private static final int LENGTH = 1 << 20;
    private static final int KEYS = 200_000;

    private final List<Runnable> asked = new ArrayList<>();
    private final Memory memory = new Memory() {
        @Override
        public boolean lends(long bytes) {
            return true;
        }

        @Override
        public boolean keeps(long bytes) {
            return true;
        }

        @Override
        public void ahead(Runnable allocation) {
            asked.add(allocation);
        }
    };
    private final List<byte[]> made = new ArrayList<>();
    private final NextArray<byte[]> next = new NextArray<>(this::make, Byte.BYTES);

    private byte[] make(int length) {
        made.add(new byte[length]);
        return made.get(made.size() - 1);
    }

    @Test
    void shouldGiveWhatWasMadeAheadOnce() {
        next.makeIn(memory);
        next.announce(LENGTH);
        asked.get(0).run();
        assertThat(next.take(LENGTH)).isSameAs(made.get(0));
        assertThat(next.take(LENGTH)).isSameAs(made.get(1));
    }

    @Test
    void shouldMakeOneAtOnceWhenNoneIsReadyOrOfAnotherLength() {
        next.makeIn(memory);
        next.announce(LENGTH);
        assertThat(next.take(LENGTH)).isSameAs(made.get(0));
        asked.get(0).run(); // too late
        assertThat(next.take(LENGTH + 1)).hasSize(LENGTH + 1);
    }

    @Test
    void shouldNotMakeLittleAhead() {
        next.makeIn(memory);
        next.announce(1000);
        assertThat(asked).isEmpty();
    }

    @Test
    void shouldKeepTheSameKeysInTheSameOrderWithArraysMadeAhead() {
        Keyspace plain = new Keyspace(1, 5, false);
        Keyspace ahead = new Keyspace(1, 5, false, memory);
        for (int i = 0; i < KEYS; i++) {
            byte[] key = Bytes.latin1("key:" + i);
            plain.db(0).put(key, StringValue.of(i), false);
            ahead.db(0).put(key, StringValue.of(i), false);
            if (i % 3 == 0) { // only some arrays are ready in time
                asked.forEach(Runnable::run);
                asked.clear();
            }
        }
        assertThat(values(ahead)).isEqualTo(values(plain)).hasSize(KEYS);
        assertThat(ahead.db(0).memoryBytes()).isEqualTo(plain.db(0).memoryBytes());
    }

    private static List<String> values(Keyspace keys) {
        List<String> values = new ArrayList<>();
        keys.db(0)
                .forEachWhile(
                        entry -> values.add(Bytes.text(entry.key()) + "=" + ((StringValue) entry.value()).integer()));
        return values;
    }
}
