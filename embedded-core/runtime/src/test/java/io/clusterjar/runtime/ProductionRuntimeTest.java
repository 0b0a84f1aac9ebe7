package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shortcuts that a runtime takes only in production. */
class ProductionRuntimeTest {
    private static final int TASKS = 1000;

    private final RealTimeRuntime runtime = new RealTimeRuntime("ProductionRuntimeTest", 42);
    private final NodeHost node = runtime.createHost("a");

    @BeforeEach
    void useInProduction() {
        runtime.useInProduction();
    }

    @AfterEach
    void closeRuntime() {
        runtime.close();
    }

    /** Only a completion can wake the loop here, because the node has no timer and the test does not poll. */
    @Test
    void shouldCompleteEachBackgroundTaskOnceWhileAnotherHangs() throws InterruptedException {
        CountDownLatch disk = new CountDownLatch(1);
        CountDownLatch last = new CountDownLatch(1);
        List<Integer> completed = new ArrayList<>();
        try {
            runtime.call(node, () -> {
                node.runInBackground(0, () -> Uninterruptibly.await(disk::await), failure -> completed.add(-1));
                runChain(0, completed, last);
                return null;
            });

            assertThat(last.await(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            disk.countDown();
        }

        assertThat(runtime.await(() -> completed.contains(-1), Duration.ofSeconds(60), Duration.ZERO))
                .isTrue();
        assertThat(completed).hasSize(TASKS + 1).doesNotHaveDuplicates().endsWith(-1);
    }

    private void runChain(int index, List<Integer> completed, CountDownLatch last) {
        if (index == TASKS) {
            last.countDown();
            return;
        }
        node.runInBackground(0, Thread::yield, failure -> {
            completed.add(index);
            runChain(index + 1, completed, last);
        });
    }

    @ParameterizedTest
    @CsvSource({"100, 1249, 1200", "100, 1250, 1300", "1000, 2001, 2000", "33, 1249, 1249", "0, 1249, 1249"})
    void shouldAlignOnlyTheCronsWhosePeriodIsANumberOfTicks(long delayMs, long atMs, long alignedMs) {
        assertThat(HeartbeatTimers.align(delayMs, atMs * 1_000_000)).isEqualTo(alignedMs * 1_000_000);
    }
}
