package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.redisson.api.RBitSet;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.ReadMode;

/** Redisson with replicas: they run read-only scripts, and a replicated lock survives a failover. */
@SuppressWarnings("try") // faults are scoped by try
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("slow")
class RedissonReplicasTest implements RedissonFixture {
    private EmbeddedCluster cluster;
    private RedissonClient redisson;

    @BeforeEach
    void start() {
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(1))
                .start();
        redisson = RedissonClients.of(cluster, Duration.ofSeconds(9), ReadMode.SLAVE);
    }

    @AfterEach
    void close() {
        if (redisson != null) {
            redisson.shutdown(0, 2, TimeUnit.SECONDS);
        }
        cluster.close();
    }

    @Test
    void shouldHoldALeasedLockThroughAFailover() {
        RLock lock = redisson.getLock("leased");
        lock.lock(10, TimeUnit.MINUTES);

        failOver("leased");

        assertThat(tryLockInOtherThread(lock)).isFalse();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        assertThat(lock.remainTimeToLive()).isBetween(1L, 600_000L);

        cluster.clock().advance(Duration.ofMinutes(11));
        assertThat(tryLockInOtherThread(lock)).isTrue();
    }

    @Test
    @Tag("long")
    void shouldKeepRenewingALockAfterAFailover() {
        RLock lock = redisson.getLock("watched");
        long full = redisson.getConfig().getLockWatchdogTimeout();
        try (Fault frozen = cluster.clock().freeze()) { // the lock's TTL elapses only when the test advances the clock
            lock.lock();

            failOver("watched");

            cluster.await().until("the new master's lock is renewed", () -> lock.remainTimeToLive() == full);
        }
        assertThat(tryLockInOtherThread(lock)).isFalse();
        lock.unlock();
        assertThat(tryLockInOtherThread(lock)).isTrue();
    }

    @Test
    @Tag("long")
    void shouldRunAReadOnlyScriptOnAReplica() {
        RBitSet bits = redisson.getBitSet("bits");
        bits.set(3);
        cluster.await().replicated();
        try (Fault late = cluster.network().isolate(cluster.masterOf("bits"), Cut.BLACKHOLE.on(Plane.REPLICATION))) {
            bits.set(100);
            assertThat(bits.length()).isEqualTo(4); // runs as a script on the replica, which lacks the second bit
        }
        cluster.await().replicated();
        assertThat(bits.length()).isEqualTo(101);
    }

    /** Waits for replication, crashes the master of the key and waits for the failover. */
    private void failOver(String key) {
        cluster.await().replicated();
        ClusterNode master = cluster.masterOf(key);
        master.crash();
        cluster.await().fastForward().masterOf(key).isNot(master);
        cluster.await().fastForward().clusterOk();
    }

    /** Returns true if another thread acquires the lock. The client may need retries to find the new master. */
    private boolean tryLockInOtherThread(RLock lock) {
        return callInOtherThread(() -> lock.tryLock(0, 1, TimeUnit.MINUTES));
    }

    @Override
    public RedissonClient redisson() {
        return redisson;
    }

    @Override
    public RedisDeployment redis() {
        return cluster;
    }
}
