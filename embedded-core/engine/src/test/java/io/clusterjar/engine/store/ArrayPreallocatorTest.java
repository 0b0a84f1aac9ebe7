package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ArrayPreallocatorTest {
    private static final int LENGTH = 1 << 20;
    private static final int KEYS = 200_000;

    private final List<Runnable> pending = new ArrayList<>();
    private final Memory memory = new Memory() {
        @Override
        public boolean canAllocate(long bytes) {
            return true;
        }

        @Override
        public boolean canStore(long bytes) {
            return true;
        }

        @Override
        public void preallocate(Runnable allocation) {
            pending.add(allocation);
        }
    };
    private final List<byte[]> allocated = new ArrayList<>();
    private final ArrayPreallocator<byte[]> next = new ArrayPreallocator<>(this::allocate, Byte.BYTES);

    private byte[] allocate(int length) {
        allocated.add(new byte[length]);
        return allocated.get(allocated.size() - 1);
    }

    @Test
    void shouldReturnPreallocatedArrayOnce() {
        next.preallocateIn(memory);
        next.preallocate(LENGTH);
        pending.get(0).run();
        assertThat(next.take(LENGTH)).isSameAs(allocated.get(0));
        assertThat(next.take(LENGTH)).isSameAs(allocated.get(1));
    }

    @Test
    void shouldAllocateImmediatelyWhenNoMatchingArrayIsReady() {
        next.preallocateIn(memory);
        next.preallocate(LENGTH);
        assertThat(next.take(LENGTH)).isSameAs(allocated.get(0));
        pending.get(0).run(); // too late
        assertThat(next.take(LENGTH + 1)).hasSize(LENGTH + 1);
    }

    @Test
    void shouldNotPreallocateSmallArrays() {
        next.preallocateIn(memory);
        next.preallocate(1000);
        assertThat(pending).isEmpty();
    }

    @Tag("slow")
    @Test
    void shouldKeepKeyOrderWhenArraysArePreallocated() {
        Keyspace model = new Keyspace(1, 5, false);
        Keyspace preallocating = new Keyspace(1, 5, false, memory);
        for (int i = 0; i < KEYS; i++) {
            byte[] key = Bytes.latin1("key:" + i);
            model.db(0).put(key, StringValue.of(i), false);
            preallocating.db(0).put(key, StringValue.of(i), false);
            if (i % 3 == 0) { // only some arrays are ready in time
                pending.forEach(Runnable::run);
                pending.clear();
            }
        }
        assertThat(values(preallocating)).isEqualTo(values(model)).hasSize(KEYS);
        assertThat(preallocating.db(0).memoryBytes()).isEqualTo(model.db(0).memoryBytes());
    }

    private static List<String> values(Keyspace keys) {
        List<String> values = new ArrayList<>();
        keys.db(0)
                .forEachWhile(
                        entry -> values.add(Bytes.text(entry.key()) + "=" + ((StringValue) entry.value()).integer()));
        return values;
    }
}
