package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.frameworks.SavedIndexes;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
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

    private static final boolean HAS_CLIENTS = OptionalTypes.has(ClientPostProcessor.FACTORY_TYPE);

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        BetweenTests cleanup = CleanupSettings.of(test).mode();
        boolean hasDeployment =
                test.hasApplicationContext() && test.getApplicationContext().containsBean(DeploymentBeans.BASELINE);
        if (cleanup == BetweenTests.KEEP && !hasDeployment) {
            return;
        }
        ApplicationContext context = test.getApplicationContext();
        RedisDeployment deployment = context.getBean(DeploymentBeans.NAME, RedisDeployment.class);
        CleanupBaseline baseline = context.getBean(DeploymentBeans.BASELINE, CleanupBaseline.class);
        SavedIndexes indexes = baseline.startupIndexes(deployment); // Also for KEEP: a later class may reset.
        if (cleanup == BetweenTests.KEEP) {
            return;
        }
        boolean unchanged = baseline.isUnchanged(deployment); // If so, the connections are intact.
        if (cleanup == BetweenTests.RESET) {
            deployment.reset();
            indexes.restoreAfterReset();
        } else {
            DataCleanup.healAndFlush(deployment);
        }
        baseline.update(deployment);
        if (!unchanged && HAS_CLIENTS) {
            SharedConnections.renew(context);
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
