package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LoopLeaseTest {
    /** Otherwise a stream of in-process calls would starve socket clients. */
    @Test
    void shouldPreferAWaitingLoopToInProcessCallers() throws InterruptedException {
        LoopLease lease = new LoopLease();
        for (int i = 0; i < 100; i++) {
            lease.release();
            assertThat(lease.tryEnter()).isTrue();
            Thread loop = new Thread(lease::acquire);
            loop.start();
            while (loop.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }

            lease.exit();

            assertThat(lease.tryEnter()).isFalse();
            loop.join();
        }
    }
}
