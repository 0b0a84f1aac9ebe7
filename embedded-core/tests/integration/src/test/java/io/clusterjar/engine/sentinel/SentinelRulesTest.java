package io.clusterjar.engine.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.SentinelNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a sentinel selects a replica, counts the reports of its peers, and maintains its links. */
class SentinelRulesTest {
    private static final String NAME = "mymaster";
    private static final Duration DOWN_AFTER = Duration.ofSeconds(2);

    private final EmbeddedSentinel redis = EmbeddedSentinel.builder()
            .replicas(2)
            .downAfter(DOWN_AFTER)
            .config("repl-ping-replica-period", "1")
            .startStepped(1);
    private final ClusterNode master = redis.masterNamed(NAME);
    private final List<ClusterNode> replicas = redis.replicas();
    private final SentinelNode sentinel = redis.sentinel(0);

    @AfterEach
    void close() {
        redis.close();
    }

    /** Each replica is ahead once, so the run IDs cannot decide. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldPromoteTheReplicaWithTheMostData(int ahead) {
        redis.network().partition(master, replicas.get(1 - ahead));
        master.execute("SET", "k", "v");
        advanceSeconds(1);

        ClusterNode winner = failOver();

        assertThat(winner).isEqualTo(replicas.get(ahead));
        assertThat(winner.execute("GET", "k")).isEqualTo("v");
    }

    @Test
    void shouldNotPromoteAReplicaWhoseLinkWasDownForTenTimesDownAfter() {
        disconnectPreferredReplica(DOWN_AFTER.multipliedBy(12));

        assertThat(failOver()).isEqualTo(replicas.get(1));
    }

    @Test
    void shouldPromoteAReplicaWhoseLinkWasDownForLessThanTenTimesDownAfter() {
        disconnectPreferredReplica(DOWN_AFTER.multipliedBy(7));

        assertThat(failOver()).isEqualTo(replicas.get(0));
    }

    @Test
    void shouldDiscardAReportThatTheMasterIsDownAfterFiveSeconds() {
        SentinelNode reporter = redis.sentinel(1);
        redis.sentinel(2).crash();
        replicas.forEach(ClusterNode::crash); // no failover can replace the master
        master.crash();
        redis.await().fastForward().until("the quorum is reached", () -> sentinel.seesDown(NAME));

        reporter.crash();
        advanceSeconds(3);
        assertThat(sentinel.seesDown(NAME)).as("ODOWN with a recent report").isTrue();

        advanceSeconds(3);
        assertThat(sentinel.seesDown(NAME)).as("ODOWN with an expired report").isFalse();
        assertThat(sentinel.suspects(master)).isTrue();
    }

    /** The old connections would recover only with their next retransmission, about 100 s after the cut began. */
    @Test
    void shouldReopenBothLinksWhenTheyAreUnresponsive() {
        List<String> commandLinks = connections("cmd");
        List<String> pubSubLinks = connections("pubsub");
        Fault cut = redis.network().partition(sentinel, master);
        advanceSeconds(60);
        assertThat(sentinel.suspects(master)).isTrue();

        cut.close();
        advanceSeconds(17); // a link is replaced when it is 15 s old

        assertThat(connections("cmd")).as("command links").anyMatch(id -> !commandLinks.contains(id));
        assertThat(connections("pubsub")).as("Pub/Sub links").anyMatch(id -> !pubSubLinks.contains(id));
        assertThat(sentinel.suspects(master)).isFalse();
    }

    /** Returns the client IDs of the sentinel's connections to the master. */
    private List<String> connections(String purpose) {
        String name = "name=sentinel-" + sentinel.id().substring(0, 8) + "-" + purpose;
        redis.await().fastForward().until(name + " is listed", () -> clients().contains(name));
        return clients()
                .lines()
                .filter(line -> line.contains(name))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    private String clients() {
        return String.valueOf(master.execute("CLIENT", "LIST"));
    }

    private void disconnectPreferredReplica(Duration duration) {
        replicas.get(0).execute("CONFIG", "SET", "replica-priority", "1");
        redis.network().partition(master, replicas.get(0), Cut.RESET);
        redis.clock().advance(duration);
    }

    private ClusterNode failOver() {
        master.crash();
        return redis.await().fastForward().masterNamed(NAME).isNot(master);
    }

    private void advanceSeconds(long seconds) {
        redis.clock().advance(Duration.ofSeconds(seconds));
    }
}
