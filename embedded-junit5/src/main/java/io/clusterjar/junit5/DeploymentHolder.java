package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.frameworks.RemovedSetUp;
import io.clusterjar.frameworks.SavedIndexes;
import io.clusterjar.frameworks.recovery.ClientRecovery;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import org.jspecify.annotations.Nullable;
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
    private final boolean recoversClients;
    private final RedisDeployment deployment;
    private final ClientRecovery clients;
    private final RemovedSetUp removedSetUp;
    /** Whether the deployment may have changed since it started. */
    private boolean dirty;

    /** The indexes from before the first test. Null until then, and if classes share the deployment. */
    private @Nullable SavedIndexes initialIndexes;

    /** Whether a test has begun since the last reset. */
    private boolean usedByTest;

    /** Whether an injected client outlives a test. */
    private boolean sharesClients;

    private boolean accessedOutsideTests;

    private String currentTest = "";

    DeploymentHolder(Declaration declared, ExtensionContext context) {
        this.request = declared.request();
        this.recoversClients = FrameworkDefaults.isEnabled(
                ClientRecovery.PROPERTY,
                context.getConfigurationParameter(ClientRecovery.PROPERTY).orElse(null));
        this.deployment = request.start(context);
        this.dirty = !request.isIsolated() || deployment.engine() == NodeEngine.EXTERNAL;
        this.removedSetUp = new RemovedSetUp(deployment);
        this.clients = new ClientRecovery(deployment);
        if (recoversClients) {
            clients.endLatePolls();
        }
    }

    DeploymentRequest request() {
        return request;
    }

    RedisDeployment deployment() {
        return deployment;
    }

    RemovedSetUp removedSetUp() {
        return removedSetUp;
    }

    /** Makes each reset recover the client. Returns null if the recovery is off. */
    synchronized ClientRecovery.@Nullable Registration register(String name, RecoverableClient client) {
        sharesClients = true;
        return recoversClients ? clients.register(name, client) : null;
    }

    /** Removes what earlier tests have left, before code that prepares further tests. */
    synchronized void resetIfUsed() {
        if (usedByTest && currentTest.isEmpty() && request.lifecycle() != DeploymentLifecycle.PER_CLASS_WITHOUT_RESET) {
            reset();
        }
    }

    /** Records an access outside a test, which requires a reset before the next test. */
    synchronized void markDirty() {
        dirty = true;
        accessedOutsideTests = true;
    }

    /** Returns true if code that runs before a test, such as a bean, could have learnt the addresses. */
    synchronized boolean mayBeKnownOutsideTests() {
        return accessedOutsideTests || !request.isIsolated();
    }

    /**
     * Reserves the deployment for a test and resets it if the lifecycle requires that.
     *
     * @param requester the request of the test's class; another class may have started the deployment
     */
    Reservation reserve(ExtensionContext test, DeploymentRequest requester) {
        begin(test.getDisplayName(), test.getRequiredTestClass(), requester);
        return new Reservation();
    }

    private synchronized void begin(String test, Class<?> type, DeploymentRequest requester) {
        if (!currentTest.isEmpty()) {
            throw new ExtensionConfigurationException(requester + " is used by " + currentTest + " and by " + test
                    + " concurrently; use lifecycle PER_METHOD for parallel tests");
        }
        if (initialIndexes == null && !request.isPerRun()) {
            initialIndexes = new SavedIndexes(deployment);
        }
        if (dirty && request.lifecycle() != DeploymentLifecycle.PER_CLASS_WITHOUT_RESET) {
            removedSetUp.observe(type, this::reset);
        } else {
            removedSetUp.beforeTest(type, false);
        }
        dirty = true;
        usedByTest = true;
        currentTest = test;
    }

    private void reset() {
        if (sharesClients) {
            clients.cleanUp(this::resetNodes);
        } else {
            clients.cleanUpNodes(this::resetNodes);
        }
        usedByTest = false;
    }

    private void resetNodes() {
        try {
            deployment.reset();
            if (initialIndexes != null) {
                initialIndexes.restoreAfterReset();
            }
        } catch (EngineLimitException e) {
            throw new TestAbortedException(request + ": " + e.getMessage(), e);
        }
    }

    private synchronized void release() {
        currentTest = "";
    }

    @Override
    public void close() {
        request.close(deployment);
    }

    /** A test's reservation, released when JUnit closes the test's store. */
    final class Reservation implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        private Reservation() {}

        DeploymentHolder holder() {
            return DeploymentHolder.this;
        }

        @Override
        public void close() {
            release();
        }
    }
}
