package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests filling memory in parallel with a helper thread that may be unavailable or fail. */
class HeapTest {
    private final List<String> done = new ArrayList<>();

    private static void anotherThread(Runnable task) {
        new Thread(task).start();
    }

    private static void nobody(Runnable task) {}

    @Test
    void shouldDoBothWhenNoThreadIsFree() {
        new Heap(HeapTest::nobody).share().fill(() -> done.add("mine"), () -> done.add("other"));

        assertThat(done).containsExactly("mine", "other");
    }

    @Test
    void shouldWaitForTheOtherAndSayWhatItHasThrown() {
        IllegalStateException failure = new IllegalStateException("damaged");

        assertThatThrownBy(() -> new Heap(HeapTest::anotherThread).share().fill(() -> done.add("mine"), () -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(done).containsExactly("mine");
    }

    @Test
    void shouldWaitForTheOtherWhenItsOwnFails() {
        assertThatThrownBy(() -> new Heap(HeapTest::anotherThread)
                        .share()
                        .fill(
                                () -> {
                                    throw new OutOfMemoryError("mine");
                                },
                                () -> done.add("other")))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(done).containsExactly("other");
    }
}
