package com.example;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.lang.reflect.Method;
import java.util.concurrent.FutureTask;
import org.junit.Test;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/** Parallel tests that share a deployment, which JUnit 4 cannot lock. */
public class ParallelTest {
    static class Empty {}

    @ContextConfiguration(classes = Empty.class)
    @EmbeddedRedisStandalone
    static class Keeps {
        void test() {}
    }

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    static class Resets extends Keeps {}

    @Test
    public void shouldDelayAResetUntilTheRunningTestEnds() throws Exception {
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

        assertFalse(reset.isDone());
        assertEquals("book", redis.node(0).execute("GET", "cart:42"));
        running.afterTestMethod(new Keeps(), method, null);
        assertEquals(0, (long) reset.get());
        running.getTestContext().markApplicationContextDirty(null);
    }
}
