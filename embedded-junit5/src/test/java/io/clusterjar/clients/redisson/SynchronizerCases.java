package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.redisson.api.RCountDownLatch;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RSemaphore;
import org.redisson.api.RateType;

/** Tests of Redisson's semaphores, latches and rate limiters. Leases and rates use the client's clock. */
@SuppressWarnings("deprecation") // applications still use these methods
interface SynchronizerCases extends RedissonFixture {
    @Test
    default void shouldLimitSemaphorePermits() {
        RSemaphore semaphore = redisson().getSemaphore("semaphore");
        assertThat(semaphore.trySetPermits(2)).isTrue();
        assertThat(semaphore.trySetPermits(5)).isFalse();
        assertThat(semaphore.tryAcquire(2)).isTrue();
        assertThat(semaphore.tryAcquire()).isFalse();
        Future<Boolean> other = RedissonFixture.startInOtherThread(() -> semaphore.tryAcquire(Duration.ofHours(1)));

        semaphore.release();

        assertThat(redis().await().resultOf(other)).isTrue();
        assertThat(semaphore.availablePermits()).isZero();
    }

    @Test
    default void shouldReclaimAPermitWhenItsLeaseExpires() throws InterruptedException {
        RPermitExpirableSemaphore semaphore = redisson().getPermitExpirableSemaphore("leased-semaphore");
        semaphore.trySetPermits(1);
        String kept = semaphore.acquire(1, TimeUnit.HOURS);
        assertThat(semaphore.tryAcquire()).isNull();
        assertThat(semaphore.getLeaseTime(kept)).isGreaterThan(3_000_000);
        semaphore.release(kept);

        String lost = semaphore.acquire(50, TimeUnit.MILLISECONDS);
        String next = semaphore.tryAcquire(1, 1, TimeUnit.HOURS);

        assertThat(next).isNotNull().isNotEqualTo(lost);
        assertThat(semaphore.tryRelease(lost)).isFalse();
        assertThat(semaphore.tryRelease(next)).isTrue();
        assertThat(semaphore.availablePermits()).isEqualTo(1);
    }

    @Test
    default void shouldOpenALatchAtZero() {
        RCountDownLatch latch = redisson().getCountDownLatch("latch");
        assertThat(latch.trySetCount(2)).isTrue();
        Future<Boolean> waiting = RedissonFixture.startInOtherThread(() -> latch.await(1, TimeUnit.HOURS));
        latch.countDown();
        assertThat(latch.getCount()).isEqualTo(1);
        assertThat(waiting.isDone()).isFalse();

        latch.countDown();

        assertThat(redis().await().resultOf(waiting)).isTrue();
        assertThat(latch.trySetCount(1)).isTrue();
    }

    @Test
    default void shouldEnforceTheRateLimit() {
        RRateLimiter limiter = redisson().getRateLimiter("rate");
        assertThat(limiter.trySetRate(RateType.OVERALL, 3, Duration.ofHours(1))).isTrue();
        assertThat(limiter.tryAcquire(2)).isTrue();
        assertThat(limiter.tryAcquire(2)).isFalse();
        assertThat(limiter.availablePermits()).isEqualTo(1);
        assertThat(limiter.tryAcquire()).isTrue();
        assertThat(limiter.tryAcquire()).isFalse();

        limiter.setRate(RateType.OVERALL, 1, Duration.ofMillis(50));
        assertThat(limiter.tryAcquire(Duration.ofHours(1))).isTrue();
        assertThat(limiter.tryAcquire(Duration.ofHours(1))).isTrue(); // waits for the next 50 ms interval
    }
}
