package io.clusterjar.spring;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Keeps a test that cleans up or heals the deployment from overlapping with other tests, in JUnit 4 and TestNG.
 * Jupiter uses {@link ContextLocks}. Registered in {@code META-INF/spring.factories}.
 */
final class TestLockListener implements TestExecutionListener, Ordered {
    /** Just outside {@link BetweenTestsListener}. */
    private static final int ORDER = 3_400;

    private static final int MAX_WAIT_MINUTES = 10;
    private static final String ATTRIBUTE = TestLockListener.class.getName();

    private static final boolean JUNIT_LOCKS =
            OptionalTypes.has("org.junit.jupiter.api.parallel.ResourceLocksProvider");

    private record Permits(Semaphore lock, int count) {}

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestMethod(TestContext test) throws InterruptedException {
        if (JUNIT_LOCKS
                || !test.hasApplicationContext()
                || !test.getApplicationContext().containsBean(DeploymentBeans.CLEANUP)) {
            return;
        }
        Semaphore lock = test.getApplicationContext()
                .getBean(DeploymentBeans.CLEANUP, ContextCleanup.class)
                .lock();
        int count = CleanupSettings.of(test).isExclusive() ? Integer.MAX_VALUE : 1;
        if (!lock.tryAcquire(count, MAX_WAIT_MINUTES, TimeUnit.MINUTES)) {
            throw new IllegalStateException(
                    "Timed out after " + MAX_WAIT_MINUTES + " minutes waiting for parallel tests"
                            + " to release the Redis deployment; run them in sequence, or use JUnit Jupiter");
        }
        test.setAttribute(ATTRIBUTE, new Permits(lock, count));
    }

    @Override
    public void afterTestMethod(TestContext test) {
        if (test.removeAttribute(ATTRIBUTE) instanceof Permits permits) {
            permits.lock().release(permits.count());
        }
    }
}
