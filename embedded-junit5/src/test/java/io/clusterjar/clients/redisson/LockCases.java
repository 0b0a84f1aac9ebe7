package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RReadWriteLock;

/** Tests of Redisson's locks: mutual exclusion, release and lease expiry. */
@SuppressWarnings({"try", "LockNotBeforeTry"}) // faults are scoped by try; the tests unlock explicitly
interface LockCases extends RedissonFixture {
    @Test
    default void shouldReleaseALockWhenItsLeaseExpires() {
        RLock lock = redisson().getLock("lease");
        lock.lock(10, TimeUnit.SECONDS);
        lock.lock(10, TimeUnit.SECONDS);
        assertThat(lock.getHoldCount()).isEqualTo(2);
        assertThat(tryLockInOtherThread(lock)).isFalse();

        redis().clock().advance(Duration.ofSeconds(11));

        assertThat(callInOtherThread(() -> lock.tryLock(0, 10, TimeUnit.SECONDS)))
                .isTrue();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(lock.forceUnlock()).isTrue();
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    default void shouldKeepALockWithoutLeaseAliveByItsWatchdog() {
        RLock lock = redisson().getLock("watchdog");
        long full = redisson().getConfig().getLockWatchdogTimeout();
        try (Fault frozen = redis().clock().freeze()) { // prevents a JVM pause from expiring the lock
            lock.lock();
            for (int renewal = 0; renewal < 2; renewal++) {
                redis().clock().advance(Duration.ofMillis(full - 1));
                redis().await().until("the lock is renewed", () -> lock.remainTimeToLive() == full);
            }
        }
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        lock.unlock();
        assertThat(lock.remainTimeToLive()).isEqualTo(-2);
    }

    @Test
    default void shouldWakeAWaiterWhenALockIsReleased() {
        RLock lock = redisson().getLock("waited-for");
        lock.lock(1, TimeUnit.HOURS);
        Future<Boolean> other = RedissonFixture.startInOtherThread(() -> lock.tryLock(1, 1, TimeUnit.HOURS));
        redis().await()
                .until("somebody listens for the lock", () -> subscribers("redisson_lock__channel:{waited-for}") == 1);

        lock.unlock();

        assertThat(redis().await().resultOf(other)).isTrue();
        lock.forceUnlock();
    }

    @Test
    default void shouldGrantAFairLockInRequestOrder() {
        RLock lock = redisson().getFairLock("fair");
        lock.lock(1, TimeUnit.HOURS);
        List<Integer> served = new CopyOnWriteArrayList<>();
        List<Future<Boolean>> waiting = new CopyOnWriteArrayList<>();
        for (int i = 1; i <= 3; i++) {
            int me = i;
            waiting.add(RedissonFixture.startInOtherThread(() -> {
                lock.lock(1, TimeUnit.HOURS);
                served.add(me);
                lock.unlock();
                return true;
            }));
            redis().await()
                    .until(
                            "number " + me + " waits",
                            () -> redisson()
                                            .getList("redisson_lock_queue:{fair}")
                                            .size()
                                    == me);
        }

        lock.unlock();

        waiting.forEach(redis().await()::resultOf);
        assertThat(served).containsExactly(1, 2, 3);
    }

    @Test
    default void shouldAllowManyReadersOrOneWriter() {
        RReadWriteLock lock = redisson().getReadWriteLock("read-write");
        lock.readLock().lock(1, TimeUnit.HOURS);
        assertThat(callInOtherThread(() -> {
                    boolean read = lock.readLock().tryLock(0, 1, TimeUnit.HOURS);
                    lock.readLock().unlock();
                    return read;
                }))
                .isTrue();
        assertThat(tryLockInOtherThread(lock.writeLock())).isFalse();
        lock.readLock().unlock();

        lock.writeLock().lock(1, TimeUnit.HOURS);
        assertThat(tryLockInOtherThread(lock.readLock())).isFalse();
        lock.readLock().lock(1, TimeUnit.HOURS); // the writer may also read
        lock.writeLock().unlock();
        assertThat(tryLockInOtherThread(lock.writeLock())).isFalse();
        lock.readLock().unlock();
        assertThat(lock.writeLock().isLocked()).isFalse();
    }

    @Test
    default void shouldIncrementTheTokenOfAFencedLock() {
        RFencedLock lock = redisson().getFencedLock("fenced");
        long first = lock.lockAndGetToken(10, TimeUnit.SECONDS);
        redis().clock().advance(Duration.ofSeconds(11));

        Long second = callInOtherThread(() -> lock.tryLockAndGetToken(0, 1, TimeUnit.HOURS));

        assertThat(second).isEqualTo(first + 1);
        lock.forceUnlock();
    }

    @Test
    default void shouldTakeAllLocksOfAGroupOrNone() throws InterruptedException {
        RLock one = redisson().getLock("group-1");
        RLock two = redisson().getLock("group-2");
        RLock both = redisson().getMultiLock(one, two);
        two.lock(1, TimeUnit.HOURS);
        assertThat(tryLockInOtherThread(both)).isFalse();
        assertThat(one.isLocked()).isFalse();
        two.unlock();

        assertThat(both.tryLock(1, 1, TimeUnit.HOURS)).isTrue();
        assertThat(one.isLocked() && two.isLocked()).isTrue();
        both.unlock();
        assertThat(one.isLocked() || two.isLocked()).isFalse();
    }

    @Test
    default void shouldTakeASpinLockAsSoonAsItIsFree() {
        RLock lock = redisson().getSpinLock("spin");
        lock.lock(1, TimeUnit.HOURS);
        Future<Boolean> other = RedissonFixture.startInOtherThread(() -> lock.tryLock(1, 1, TimeUnit.HOURS));
        assertThat(tryLockInOtherThread(lock)).isFalse();

        lock.unlock();

        assertThat(redis().await().resultOf(other)).isTrue();
        lock.forceUnlock();
    }

    private boolean tryLockInOtherThread(RLock lock) {
        return callInOtherThread(() -> lock.tryLock());
    }

    /** Counts the subscribers of both the ordinary and the shard channel. */
    private long subscribers(String channel) {
        return redisson().getTopic(channel).countSubscribers()
                + redisson().getShardedTopic(channel).countSubscribers();
    }
}
