package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.lang.reflect.Method;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ClassUtils;

/** Parallel tests that share a deployment, on a JUnit version that cannot lock it. */
class OlderJUnitLockTest {
    static class Empty {}

    @ContextConfiguration(classes = Empty.class)
    @EmbeddedRedisStandalone
    static class Keeps {
        void test() {}
    }

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    static class Resets extends Keeps {}

    @Test
    void shouldDelayAResetUntilTheRunningTestEnds() throws Exception {
        assumeFalse(
                ClassUtils.isPresent("org.junit.jupiter.api.parallel.ResourceLocksProvider", null),
                "applies only to older versions of JUnit");
        Method method = Keeps.class.getDeclaredMethod("test");
        TestContextManager running = new TestContextManager(Keeps.class);
        EmbeddedRedis redis = running.getTestContext().getApplicationContext().getBean(EmbeddedRedis.class);
        running.beforeTestMethod(new Keeps(), method);
        redis.node(0).execute("SET", "cart:42", "book");

        FutureTask<Long> reset = new FutureTask<>(() -> {
            TestContextManager manager = new TestContextManager(Resets.class);
            manager.beforeTestMethod(new Resets(), method);
            long keys = redis.node(0).keyCount();
            manager.afterTestMethod(new Resets(), method, null);
            return keys;
        });
        Thread other = new Thread(reset);
        other.start();
        redis.await()
                .until(
                        "the other test to wait or end",
                        () -> reset.isDone() || other.getState() == Thread.State.TIMED_WAITING);

        assertThat(reset).isNotDone();
        assertThat(redis.node(0).execute("GET", "cart:42")).isEqualTo("book");
        running.afterTestMethod(new Keeps(), method, null);
        assertThat(reset.get()).isZero();
        running.getTestContext().markApplicationContextDirty(null);
    }
}
