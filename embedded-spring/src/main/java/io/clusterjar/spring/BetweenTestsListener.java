package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import java.util.List;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;

/**
 * Cleans up the deployment before each test and checks for active faults afterwards. Registered in
 * {@code META-INF/spring.factories}.
 */
final class BetweenTestsListener implements TestExecutionListener, Ordered {
    /**
     * After dependency injection, before SQL scripts and transactions. After a test the order is reversed, so this runs
     * before dirty contexts are closed (order 3,000).
     */
    private static final int ORDER = 3_500;

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        BetweenTests mode = CleanupSettings.of(test).mode();
        if (mode != BetweenTests.KEEP || test.hasApplicationContext()) {
            ContextCleanup cleanup = ContextCleanup.in(test.getApplicationContext());
            if (cleanup != null) {
                cleanup.beforeTest(test.getTestClass(), mode);
            } else if (!DeploymentAnnotation.findAll(
                            test.getTestClass(), TestContextAnnotationUtils::findMergedAnnotation)
                    .isEmpty()) {
                throw new IllegalStateException("The annotation on "
                        + test.getTestClass().getName()
                        + " has started no Redis, because the context was loaded without the default customizers. Set"
                        + " mergeMode = MERGE_WITH_DEFAULTS in @ContextCustomizerFactories");
            }
        }
    }

    /** Protects a later class without a cleanup, and the beans that Spring stops when it pauses or closes the context. */
    @Override
    public void afterTestClass(TestContext test) {
        BetweenTests mode = CleanupSettings.of(test).mode();
        if (mode != BetweenTests.KEEP && test.hasApplicationContext()) {
            ContextCleanup cleanup = ContextCleanup.in(test.getApplicationContext());
            if (cleanup != null) {
                cleanup.betweenClasses(test.getTestClass(), mode);
            }
        }
    }

    @Override
    public void afterTestMethod(TestContext test) {
        if (!CleanupSettings.of(test).failsOnFaultsLeft() || !test.hasApplicationContext()) {
            return;
        }
        RedisDeployment deployment = test.getApplicationContext().getBean(DeploymentBeans.NAME, RedisDeployment.class);
        List<String> active = deployment.faults();
        if (active.isEmpty()) {
            return;
        }
        deployment.healAll(); // Protects the next test, even if this one failed.
        if (test.getTestException() == null) {
            throw new AssertionError(test.getTestMethod().getName()
                    + " ended with active faults; all except DEBUG SLEEP have now been healed:\n  "
                    + String.join("\n  ", active));
        }
    }
}
