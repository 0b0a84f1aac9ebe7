package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * A running deployment in the store of its context. Implements {@code CloseableResource} because JUnit before 5.13 does
 * not close an {@link AutoCloseable}.
 */
@SuppressWarnings("deprecation")
final class DeploymentHolder implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final DeploymentRequest request;
    private final RedisDeployment deployment;
    /** Whether the deployment may have changed since it started. */
    private boolean used;

    private String user = "";

    DeploymentHolder(DeploymentRequest request) {
        this.request = request;
        this.deployment = request.start();
        this.used = !request.isHidden() || deployment.engine() == NodeEngine.EXTERNAL;
    }

    DeploymentRequest request() {
        return request;
    }

    RedisDeployment deployment() {
        return deployment;
    }

    /** Records an access outside a test, which requires a reset before the next test. */
    synchronized void touch() {
        used = true;
    }

    /**
     * Reserves the deployment for a test and resets it if the lifecycle requires that.
     *
     * @param by the request of the test's class; another class may have started the deployment
     */
    synchronized Use begin(String test, DeploymentRequest by) {
        if (!user.isEmpty()) {
            throw new ExtensionConfigurationException(by + " is used by " + user + " and by " + test
                    + " concurrently; use lifecycle PER_METHOD for parallel tests");
        }
        if (used && request.lifecycle() != DeploymentLifecycle.PER_CLASS_WITHOUT_RESET) {
            reset();
        }
        used = true;
        user = test;
        return new Use();
    }

    private void reset() {
        try {
            deployment.reset();
        } catch (EngineLimitException e) {
            throw new TestAbortedException(request + ": " + e.getMessage(), e);
        }
    }

    private synchronized void end() {
        user = "";
    }

    @Override
    public void close() {
        request.end(deployment);
    }

    /** A test's reservation, released when JUnit closes the test's store. */
    final class Use implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        DeploymentHolder holder() {
            return DeploymentHolder.this;
        }

        @Override
        public void close() {
            end();
        }
    }
}
