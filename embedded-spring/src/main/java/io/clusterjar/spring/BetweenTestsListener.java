package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.SentinelNode;
import io.clusterjar.frameworks.DataCleanup;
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
        if (cleanup == BetweenTests.KEEP) {
            return;
        }
        ApplicationContext context = test.getApplicationContext();
        RedisDeployment deployment = context.getBean(DeploymentBeans.NAME, RedisDeployment.class);
        CleanupBaseline baseline = context.getBean(DeploymentBeans.BASELINE, CleanupBaseline.class);
        boolean unchanged = baseline.isUnchanged(deployment); // If so, the connections are intact.
        if (cleanup == BetweenTests.RESET) {
            deployment.reset();
        } else {
            healAndFlush(deployment);
        }
        baseline.update(deployment);
        if (!unchanged && HAS_CLIENTS) {
            SharedConnections.renew(context);
        }
    }

    private static void healAndFlush(RedisDeployment deployment) {
        if (deployment.engine() == NodeEngine.EXTERNAL) {
            deployment.reset(); // Removes external data only if that is allowed.
            return;
        }
        DataCleanup.restoreClocks(deployment); // To the nodes, healing a skew would be another jump.
        deployment.healAll();
        deployment.await().fastForward().until("all sleeping nodes to resume", () -> deployment
                .faults()
                .isEmpty());
        deployment.await().fastForward().converged();
        if (deployment instanceof EmbeddedSentinel monitored) {
            deployment
                    .await()
                    .fastForward()
                    .until("all sentinels to leave TILT mode", () -> monitored.sentinels().stream()
                            .noneMatch(SentinelNode::isTilted));
        }
        DataCleanup.redirectClients(deployment);
        try {
            for (ClusterNode master : deployment.masters()) {
                master.execute("FLUSHALL");
            }
            DataCleanup.restoreClocks(deployment); // The waits have advanced the clock.
            DataCleanup.restoreInitialData(deployment);
            DataCleanup.clearFindings(deployment);
        } catch (RedisErrorException e) {
            deployment.reset(); // FLUSHALL is renamed, or the nodes reject writes.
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
