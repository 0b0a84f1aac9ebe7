package io.clusterjar.engine.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.Tier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FifoTest {
    private static <T> List<T> drained(Fifo<T> queue) {
        List<T> all = new ArrayList<>();
        for (T item = queue.poll(); item != null; item = queue.poll()) {
            all.add(item);
        }
        return all;
    }

    @Test
    void shouldBehaveLikeArrayDeque() {
        SplittableRandom random = new SplittableRandom(42);
        Fifo<Integer> queue = new Fifo<>();
        ArrayDeque<Integer> model = new ArrayDeque<>();
        int rounds = Tier.select(10_000, 100_000);
        for (int i = 0; i < rounds; i++) {
            // Alternate between filling and draining, so that head and tail visit every index.
            int choice = random.nextInt(100);
            if (choice < (i / 1000 % 2 == 0 ? 60 : 40)) {
                queue.add(i);
                model.add(i);
            } else if (choice < 95) {
                assertThat(queue.poll()).isEqualTo(model.poll());
            } else if (!model.isEmpty()) {
                assertThat(queue.get(queue.size() - 1)).isEqualTo(model.getLast());
                assertThat(queue.removeLast()).isEqualTo(model.removeLast());
            }
            assertThat(queue.size()).isEqualTo(model.size());
            assertThat(queue.peek()).isEqualTo(model.peek());
        }
        assertThat(drained(queue)).containsExactlyElementsOf(model);
    }

    @Test
    void shouldKeepElementsWhenGrowthFails() {
        boolean[] outOfMemory = {true};
        Fifo<Integer> queue = new Fifo<>() {
            @Override
            protected @Nullable Object[] allocate(int count) {
                if (outOfMemory[0]) {
                    throw new OutOfMemoryError("as if");
                }
                return super.allocate(count);
            }
        };
        queue.add(-1);
        queue.remove(); // moves the head away from index 0
        List<Integer> queued = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            queue.add(i);
            queued.add(i);
        }
        assertThatThrownBy(() -> queue.add(16)).isInstanceOf(OutOfMemoryError.class);
        assertThat(queue.size()).isEqualTo(16);

        outOfMemory[0] = false;
        queue.add(17);
        queued.add(17);
        assertThat(drained(queue)).isEqualTo(queued);
    }

    @Test
    void shouldBeEmptyWhenCleared() {
        Fifo<Integer> queue = new Fifo<>();
        queue.add(1);
        queue.clear();
        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.peek()).isNull();
        assertThatThrownBy(queue::remove).isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(queue::removeLast).isInstanceOf(NoSuchElementException.class);
    }
}
