package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.frameworks.RemovedSetUp;
import io.clusterjar.frameworks.SavedIndexes;
import io.clusterjar.frameworks.recovery.ClientRecovery;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** A bean that cleans up the deployment of a context and recovers the clients of the application. */
final class ContextCleanup {
    private final RedisDeployment deployment;
    private final ClientRecovery clients;
    private final RemovedSetUp removedSetUp;
    private final Semaphore lock = new Semaphore(Integer.MAX_VALUE, true);
    private @Nullable SavedIndexes startupIndexes;

    ContextCleanup(RedisDeployment deployment) {
        this.deployment = deployment;
        clients = new ClientRecovery(deployment);
        removedSetUp = new RemovedSetUp(deployment);
    }

    /** Returns the bean of a context or its ancestors, or null if no annotation has started a deployment there. */
    static @Nullable ContextCleanup in(BeanFactory context) {
        return context.containsBean(DeploymentBeans.CLEANUP)
                ? context.getBean(DeploymentBeans.CLEANUP, ContextCleanup.class)
                : null;
    }

    ClientRecovery clients() {
        return clients;
    }

    RemovedSetUp removedSetUp() {
        return removedSetUp;
    }

    /** Returns the lock of {@link TestLockListener}. An exclusive test takes all permits. */
    Semaphore lock() {
        return lock;
    }

    synchronized void beforeTest(Class<?> type, BetweenTests mode) {
        if (startupIndexes == null) { // Also for KEEP: a later class may reset.
            startupIndexes = new SavedIndexes(deployment);
        }
        SavedIndexes indexes = startupIndexes;
        if (mode == BetweenTests.KEEP) {
            removedSetUp.beforeTest(type, true);
        } else {
            removedSetUp.observe(type, () -> clients.cleanUp(() -> cleanUpNodes(mode, indexes)));
        }
    }

    private void cleanUpNodes(BetweenTests mode, SavedIndexes indexes) {
        if (mode == BetweenTests.RESET) {
            deployment.reset();
            indexes.restoreAfterReset();
        } else {
            DataCleanup.healAndFlush(deployment);
        }
    }

    /** Cleans up after a fault of an earlier test, unless a parallel test is using the deployment. */
    synchronized void betweenClasses(Class<?> type, BetweenTests mode) {
        boolean hasRunTests = startupIndexes != null;
        if (hasRunTests && !deployment.isClosed() && clients.isDisrupted() && lock.tryAcquire(Integer.MAX_VALUE)) {
            try {
                beforeTest(type, mode);
            } finally {
                lock.release(Integer.MAX_VALUE);
            }
        }
    }
}
