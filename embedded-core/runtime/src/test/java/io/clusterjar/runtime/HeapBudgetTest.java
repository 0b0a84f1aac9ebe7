package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the wait for the collector, and filling memory with a helper thread that may be unavailable or fail. */
class HeapBudgetTest {
    private final List<String> done = new ArrayList<>();

    private static void runOnNewThread(Runnable task) {
        new Thread(task).start();
    }

    private static void neverRun(Runnable task) {}

    @Test
    void shouldRunBothTasksWhenNoThreadIsFree() {
        new HeapBudget(HeapBudgetTest::neverRun).share().runInParallel(() -> done.add("mine"), () -> done.add("other"));

        assertThat(done).containsExactly("mine", "other");
    }

    @Test
    void shouldRethrowTheFailureOfTheHelperTask() {
        IllegalStateException failure = new IllegalStateException("damaged");

        assertThatThrownBy(() -> new HeapBudget(HeapBudgetTest::runOnNewThread)
                        .share()
                        .runInParallel(() -> done.add("mine"), () -> {
                            throw failure;
                        }))
                .isSameAs(failure);
        assertThat(done).containsExactly("mine");
    }

    @Test
    void shouldWaitForTheHelperWhenItsOwnTaskFails() {
        assertThatThrownBy(() -> new HeapBudget(HeapBudgetTest::runOnNewThread)
                        .share()
                        .runInParallel(
                                () -> {
                                    throw new OutOfMemoryError("mine");
                                },
                                () -> done.add("other")))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(done).containsExactly("other");
    }

    @ParameterizedTest
    @CsvSource({"40, 1480", "700, 1400", "1000, 1000", "4000, 4000"})
    void shouldStartNoCollectionThatOutlastsTheWait(long collectionMs, long stoppedMs) {
        long collectionNs = TimeUnit.MILLISECONDS.toNanos(collectionMs);
        AtomicLong nowNs = new AtomicLong(collectionNs);

        boolean freed = HeapBudget.repeatUntil(() -> false, () -> nowNs.addAndGet(collectionNs), nowNs::get, 0);

        assertThat(freed).isFalse();
        assertThat(TimeUnit.NANOSECONDS.toMillis(nowNs.get())).isEqualTo(stoppedMs);
    }
}
