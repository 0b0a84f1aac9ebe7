package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.integration.DeclaredDeployment;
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
final class HeadStart {
    static final HeadStart OF_THE_JVM = new HeadStart(Duration.ofMinutes(1));

    private final Duration patience;
    private final AtomicBoolean isGiven = new AtomicBoolean();
    private final AtomicReference<@Nullable Offer> offer = new AtomicReference<>();

    /** @param patience how long to keep an unclaimed deployment */
    HeadStart(Duration patience) {
        this.patience = patience;
    }

    /** Starts the deployment if it is the first and cannot conflict with another. */
    void give(DeclaredDeployment declared) {
        if (declared.isIndependent()
                && Runtime.getRuntime().availableProcessors() > 1 // else it would only take time from Spring
                && isGiven.compareAndSet(false, true)) {
            Offer made = new Offer(declared);
            offer.set(made);
            Thread thread = new Thread(made, "clusterjar-head-start");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Waits for and claims the matching deployment. Returns null if there is none or it is already claimed. */
    @Nullable
    RedisDeployment take(DeclaredDeployment declared) {
        Offer made = offer.get();
        return made != null && made.declared.equals(declared) && offer.compareAndSet(made, null) ? made.take() : null;
    }

    private final class Offer implements Runnable {
        private final DeclaredDeployment declared;
        private final FutureTask<RedisDeployment> start;
        private final CountDownLatch taken = new CountDownLatch(1);

        Offer(DeclaredDeployment declared) {
            this.declared = declared;
            start = new FutureTask<>(() -> declared.start(BeanUtils::instantiateClass));
        }

        @Override
        public void run() {
            start.run();
            try {
                if (!taken.await(patience.toNanos(), TimeUnit.NANOSECONDS) && offer.compareAndSet(this, null)) {
                    start.get().close();
                }
            } catch (InterruptedException | ExecutionException e) {
                // A startup failure is reported by the regular start.
            }
        }

        @Nullable
        RedisDeployment take() {
            RedisDeployment ready = null;
            try {
                ready = start.get();
            } catch (ExecutionException e) {
                // The regular start reports the cause.
            } catch (InterruptedException e) {
                offer.set(this); // Closed later unless it is claimed.
                Thread.currentThread().interrupt();
                return null;
            }
            taken.countDown();
            return ready;
        }
    }
}
