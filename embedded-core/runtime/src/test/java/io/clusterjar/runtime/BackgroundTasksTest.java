package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BackgroundTasksTest {
    @Test
    @Timeout(60)
    void shouldRunTheNextTaskWhenOneFails() throws InterruptedException {
        BackgroundTasks tasks = new BackgroundTasks("BackgroundTasksTest");
        try {
            tasks.submit(() -> {
                throw new OutOfMemoryError("as if");
            });
            tasks.awaitIdle();
            CountDownLatch done = new CountDownLatch(1);
            tasks.submit(done::countDown);
            done.await();
            tasks.awaitIdle();
            assertThat(tasks.awaitIdle()).isFalse();
        } finally {
            tasks.close();
        }
    }
}
