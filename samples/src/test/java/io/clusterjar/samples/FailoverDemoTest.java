package io.clusterjar.samples;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Moment;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

@Tag("slow")
class FailoverDemoTest {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The sum of the node timeout, half of it until the next ping, another half for gossip, one second for the
     * election, and two ticks of 100 ms.
     */
    private static final Duration ELECTED_AT_MOST = NODE_TIMEOUT.multipliedBy(2).plusMillis(1200);

    @Test
    void shouldLoseNothingWhenTheReplicaHadEverything() {
        FailoverDemo.Outcome outcome = FailoverDemo.runScenario(false, CapturedOutput.discard());

        assertThat(outcome.elected()).isTrue();
        assertThat(outcome.outage()).isBetween(NODE_TIMEOUT, ELECTED_AT_MOST);
        assertThat(outcome.totals().acknowledged()).isPositive();
        assertThat(outcome.totals().failed())
                .as("what failed during the outage")
                .isPositive();
        assertThat(outcome.totals().lost()).isZero();
        assertThat(outcome.totals().notAcknowledged()).isZero();
    }

    @Test
    void shouldLoseWhatWasAcknowledgedButNotReplicatedWhenReplicationWasCut() {
        CapturedOutput printed = new CapturedOutput();

        FailoverDemo.Outcome outcome = FailoverDemo.runScenario(true, printed.stream());

        assertThat(outcome.elected()).isTrue();
        assertThat(outcome.outage()).isBetween(NODE_TIMEOUT, ELECTED_AT_MOST);
        // Replication is cut for 20 steps of 20 increments. Only some of them go to the slots of the crashed master.
        assertThat(outcome.totals().lost()).isBetween(1L, 400L);
        assertThat(outcome.totals().notAcknowledged()).isZero();
        assertThat(printed.text())
                .contains("Replication from node-1 to node-4 is cut", "node-1 restarts as a replica of node-4");
    }

    @Test
    void shouldRetryReadingACounterWhenRepliesAreLost() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).start();
                RedisClusterClient client = ClusterClients.withRetries(cluster.addresses())) {
            ConsistencyChecker checker = new ConsistencyChecker(client, "counter", 1);
            checker.run(1);
            // once for each attempt of the client
            cluster.when(command("GET").first(5)).dropConnection(Moment.BEFORE_REPLY);

            assertThat(checker.checkAll()).isEqualTo(new ConsistencyChecker.Totals(1, 0, 0, 0));
        }
    }
}
