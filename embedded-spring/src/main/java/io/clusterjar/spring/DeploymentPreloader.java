package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeploymentDescription;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;

/** Starts the first deployment of a JVM in the background, so that its class loading overlaps with Spring's startup. */
final class DeploymentPreloader {
    static final DeploymentPreloader INSTANCE = new DeploymentPreloader(Duration.ofMinutes(1));

    private final Duration claimTimeout;
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicReference<@Nullable Preload> pending = new AtomicReference<>();

    /** @param claimTimeout how long to keep an unclaimed deployment */
    DeploymentPreloader(Duration claimTimeout) {
        this.claimTimeout = claimTimeout;
    }

    /** Starts the deployment if it is the first and cannot conflict with another. */
    void preload(DeploymentDescription declared) {
        if (declared.isIndependent()
                && Runtime.getRuntime().availableProcessors() > 1 // else it would only take time from Spring
                && started.compareAndSet(false, true)) {
            Preload preload = new Preload(declared);
            pending.set(preload);
            Thread.ofPlatform().name("clusterjar-head-start").daemon().start(preload);
        }
    }

    /** Waits for and claims the matching deployment. Returns null if there is none or it is already claimed. */
    @Nullable
    RedisDeployment claim(DeploymentDescription declared) {
        Preload preload = pending.get();
        return preload != null && preload.declared.equals(declared) && pending.compareAndSet(preload, null)
                ? preload.claim()
                : null;
    }

    private final class Preload implements Runnable {
        private final DeploymentDescription declared;
        private final FutureTask<RedisDeployment> start;
        private final CountDownLatch claimed = new CountDownLatch(1);

        Preload(DeploymentDescription declared) {
            this.declared = declared;
            start = new FutureTask<>(() -> declared.start(BeanUtils::instantiateClass));
        }

        @Override
        public void run() {
            start.run();
            try {
                if (!claimed.await(claimTimeout.toNanos(), TimeUnit.NANOSECONDS) && pending.compareAndSet(this, null)) {
                    start.get().close();
                }
            } catch (InterruptedException | ExecutionException _) {
                // A startup failure is reported by the regular start.
            }
        }

        @Nullable
        RedisDeployment claim() {
            RedisDeployment ready = null;
            try {
                ready = start.get();
            } catch (ExecutionException _) {
                // The regular start reports the cause.
            } catch (InterruptedException _) {
                pending.set(this); // Closed later unless it is claimed.
                Thread.currentThread().interrupt();
                return null;
            }
            claimed.countDown();
            return ready;
        }
    }
}
