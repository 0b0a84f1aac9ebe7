package com.example.shop;

import static io.clusterjar.Moment.BEFORE_REPLY;
import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;

import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;

/** Tests TTLs by advancing the clock instead of waiting. */
@ShopTest
class ExpiryTest {
    @Autowired
    Carts carts;

    @Autowired
    RateLimiter limiter;

    @Autowired
    Locks locks;

    @Autowired
    ClusterClock clock;

    @Autowired
    EmbeddedCluster cluster;

    @Test
    void shouldForgetACartHalfAnHourAfterItsLastChange() {
        carts.put("alice", "book", 1);
        clock.advance(Duration.ofMinutes(10));
        carts.put("alice", "pen", 2);
        clock.advance(Duration.ofMinutes(29));
        assertThat(carts.of("alice")).isEqualTo(Map.of("book", 1, "pen", 2));

        clock.advance(Duration.ofSeconds(61));
        assertThat(carts.of("alice")).isEmpty();
    }

    @Test
    void shouldForgetACartWhoseMasterDiedWithTheFirstThingInIt() {
        ClusterNode master = cluster.masterOf(Carts.key("alice"));
        cluster.when(command("HSET").nth(1)).crashNode(BEFORE_REPLY);
        assertThatThrownBy(() -> carts.put("alice", "book", 1)).isInstanceOf(DataAccessException.class);

        ClusterNode next =
                cluster.await().fastForward().masterOf(Carts.key("alice")).isNot(master);
        assertThat(next.execute("TTL", Carts.key("alice"))).asInstanceOf(LONG).isBetween(1L, Carts.KEPT.toSeconds());
    }

    @Test
    void shouldAllowRequestsAgainAfterAMinute() {
        for (int i = 0; i < RateLimiter.LIMIT; i++) {
            assertThat(limiter.allows("alice")).isTrue();
        }
        assertThat(limiter.allows("alice")).isFalse();
        assertThat(limiter.allows("bob")).isTrue();

        clock.advance(RateLimiter.WINDOW.plusSeconds(1));
        assertThat(limiter.allows("alice")).isTrue();
    }

    @Test
    void shouldLeaveALockToItsNextHolderWhenTheFirstWasTooSlow() {
        Locks.Lock slow = locks.tryLock("stock", Duration.ofSeconds(30)).orElseThrow();
        assertThat(locks.tryLock("stock", Duration.ofSeconds(30))).isEmpty();

        clock.advance(Duration.ofSeconds(31));
        Locks.Lock next = locks.tryLock("stock", Duration.ofSeconds(30)).orElseThrow();
        slow.close();
        assertThat(locks.tryLock("stock", Duration.ofSeconds(30))).isEmpty();

        next.close();
        assertThat(locks.tryLock("stock", Duration.ofSeconds(30))).isPresent();
    }
}
