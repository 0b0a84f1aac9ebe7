package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.WriteLedger;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/** Writes with an ordinary client and checks which lost writes Redis' guarantees permit. */
@RedisCluster(masters = 3, replicas = 1)
class WriteLedgerTest {
    private static final LossContract CONTRACT = LossContract.of(Duration.ofSeconds(15));

    @Test
    void shouldExcuseWritesToAnIsolatedMaster(
            EmbeddedCluster cluster,
            @Master("cart") ClusterNode old,
            RedisClusterClient jedis,
            @View("z1") io.clusterjar.ClientView z1,
            @View("z1") RedisClusterClient minority) {
        WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
        ledger.add("cart", "book", () -> jedis.sadd("cart", "book"));
        cluster.await().replicated();

        z1.placeWith(old);
        Fault cut = cluster.network().isolate(old);
        ledger.add("cart", "gift", () -> minority.sadd("cart", "gift"));
        cluster.clock().advance(Duration.ofSeconds(20));
        cluster.await().masterOf("cart").isNot(old);
        cut.close();
        cluster.await().fastForward().converged();

        LossReport report = ledger.report();
        assertThat(report.acknowledged()).isEqualTo(2);
        assertThat(report.lost()).singleElement().satisfies(loss -> {
            assertThat(loss.write().argument()).isEqualTo("gift");
            assertThat(loss.excused()).isTrue();
        });
    }

    /** The fast clock has the effect of a JVM that stalls while the ledger starts. */
    @Test
    void shouldExcuseALossWhenTimePassedWhileTheLedgerStarted(EmbeddedCluster cluster) {
        Fault fast = cluster.clock().speed(10_000);
        WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
        fast.close();
        cluster.await().fastForward().converged(); // on a busy machine, the nodes time out at that speed
        ClusterNode old = cluster.masterOf("cart");

        Fault frozen = cluster.clock().freeze();
        Fault cut = cluster.network().isolate(old);
        ledger.add("cart", "gift", () -> old.execute("SADD", "cart", "gift"));
        frozen.close();
        cluster.await().fastForward().masterOf("cart").isNot(old);
        cut.close();
        cluster.await().fastForward().converged();

        LossReport report = ledger.report();
        assertThat(report.lost()).hasSize(1);
        assertThat(report.inexcusable()).isEmpty();
    }

    @Test
    void shouldNotExcuseWritesDeletedOutsideTheLedger(EmbeddedCluster cluster, RedisClusterClient jedis) {
        WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
        ledger.set("a", "1", () -> jedis.set("a", "1"));
        ledger.append("b", "1", () -> jedis.rpush("b", "1"));
        ledger.append("b", "2", () -> jedis.rpush("b", "2"));

        jedis.del("a");
        jedis.lpop("b");

        assertThat(ledger.report().inexcusable())
                .extracting(loss -> loss.write().key())
                .containsExactly("a", "b");
    }
}
