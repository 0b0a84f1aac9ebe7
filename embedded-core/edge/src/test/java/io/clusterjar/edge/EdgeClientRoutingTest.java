package io.clusterjar.edge;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Moment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client of a machine with one master and one replica of a shared cluster, in virtual time. */
class EdgeClientRoutingTest {
    private static final String LOCAL = "b";
    private static final String REMOTE = "a";

    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .masters(3)
            .replicas(1)
            .nodeTimeout(Duration.ofSeconds(2))
            .password("pässword")
            .config("appendonly", "yes")
            .startStepped(1);
    private final ClusterNode localMaster = cluster.masterOf(LOCAL);
    private final ClusterNode remoteMaster = cluster.masterOf(REMOTE);
    private final List<ClusterNode> machine = List.of(localMaster, cluster.replicaOf("c"));
    private final SessionPool pool =
            new SessionPool("m", machine.stream().map(Handles::server).toList());
    private final EdgeClient client = new EdgeClient(pool);

    @AfterEach
    void close() {
        pool.close();
        cluster.close();
    }

    @Test
    void shouldServeLocalAndRemoteSlots() {
        for (String key : List.of("a", "b", "c")) {
            client.set(key, "value of " + key);

            assertThat(client.get(key)).isEqualTo("value of " + key);
            assertThat(cluster.masterOf(key).execute("GET", key)).isEqualTo("value of " + key);
        }
        assertThat((List<?>) client.execute("KEYS", "*")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCAL, REMOTE})
    void shouldCountEveryIncrementOnceWhenMasterHandsOver(String key) {
        ClusterNode replica = cluster.replicaOf(key);
        EdgeClient replicated = client.waitingForReplicas(1);
        long count = replicated.incr(key);

        replica.execute("CLUSTER", "FAILOVER");
        while (count < 200 || !replica.isMaster()) {
            assertThat(replicated.incr(key)).isEqualTo(++count);
            cluster.clock().advance(Duration.ofMillis(1));
        }
    }

    @Test
    void shouldConfirmWriteWhenHandoverBeginsInSameIteration() {
        EdgeClient replicated = client.waitingForReplicas(1);
        replicated.incr(REMOTE);
        ClusterNode replica = cluster.replicaOf(REMOTE);
        Launcher launcher = Handles.deployment(cluster).launcher();
        ManagedNode successor = Handles.server(replica).managedNode();
        remoteMaster.pause(Duration.ofMillis(20));
        launcher.after(
                Duration.ofMillis(10),
                () -> launcher.lifecycle().executeInternal(successor, RequestArgs.utf8("CLUSTER", "FAILOVER")));

        assertThat(replicated.incr(REMOTE)).isEqualTo(2);

        cluster.await().until("the replica has taken over", replica::isMaster);
        assertThat(client.get(REMOTE)).isEqualTo("2");
    }

    @Test
    void shouldFollowAskWhenSlotMigrates() {
        client.set(LOCAL, "1");

        try (Resharding migration = cluster.reshard(LOCAL).to(remoteMaster, ReshardStep.ALL_MOVED)) {
            assertThat(client.incr(LOCAL)).isEqualTo(2);
            assertThat(migration.keysMoved()).isEqualTo(1);
        }
        assertThat(client.incr(LOCAL)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRYAGAIN later", "CLUSTERDOWN down", "LOADING wait", "NOREPLICAS too few"})
    void shouldRetryWhenServerRejectsCommand(String error) {
        cluster.when(command("INCR").first(3)).answerError(error);

        assertThat(client.incr(REMOTE)).isEqualTo(1);
    }

    @Test
    void shouldNotRetryOtherErrors() {
        client.set(REMOTE, "text");

        assertThatThrownBy(() -> client.waitingForReplicas(1).incr(REMOTE))
                .isInstanceOf(RedisErrorException.class)
                .hasMessageContaining("not an integer");
        assertThat(client.get(REMOTE)).isEqualTo("text");
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCAL, REMOTE})
    void shouldWaitForFailoverWhenMasterHasCrashed(String key) {
        client.waitingForReplicas(1).incr(key);

        cluster.masterOf(key).crash();
        cluster.clock().advance(Duration.ofMillis(10));

        assertThat(client.incr(key)).isEqualTo(2);
    }

    @Test
    void shouldUseOtherMachinesWhenNoLocalNodeRuns() {
        client.incr(REMOTE);

        machine.forEach(ClusterNode::crash);

        assertThat(client.incr(REMOTE)).isEqualTo(2);
        assertThat(client.incr(LOCAL)).isEqualTo(1);
    }

    @Test
    void shouldNotRepeatWriteWhenReplyIsLost() {
        cluster.when(command("INCR").first(1)).dropConnection(Moment.BEFORE_REPLY);

        assertThatThrownBy(() -> client.incr(REMOTE))
                .isInstanceOf(UnconfirmedWriteException.class)
                .hasMessageStartingWith("INCR is unconfirmed and was not repeated: " + remoteMaster.address());
        assertThat(client.get(REMOTE)).isEqualTo("1");
    }

    @Test
    void shouldRepeatReadWhenReplyIsLost() {
        client.set(REMOTE, "1");
        cluster.when(command("GET").first(2)).dropConnection(Moment.BEFORE_REPLY);

        assertThat(client.get(REMOTE)).isEqualTo("1");
    }

    @Test
    void shouldReadFromNewMasterWhenOldOneFallsSilent() {
        client.waitingForReplicas(1).set(REMOTE, "1");

        cluster.network().isolate(remoteMaster);

        assertThat(client.get(REMOTE)).isEqualTo("1");
    }

    @Test
    void shouldNotSendWriteOnIdleConnectionWhenPeerHasVanished() {
        client.waitingForReplicas(1).incr(REMOTE);
        cluster.clock().advance(Duration.ofSeconds(2));

        cluster.network().isolate(remoteMaster);

        assertThat(client.incr(REMOTE)).isEqualTo(2);
    }

    @Test
    void shouldTimeOutWhenOwnMachineIsPartitioned() {
        cluster.network().isolate(machine);

        assertThatThrownBy(() -> client.withTimeout(Duration.ofSeconds(10)).incr(REMOTE))
                .isExactlyInstanceOf(ClusterjarException.class)
                .hasMessageStartingWith("Timed out after 10s retrying INCR, which has changed nothing")
                .hasMessageContaining("CLUSTERDOWN");
        cluster.network().heal();
        assertThat(client.incr(REMOTE)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCAL, REMOTE})
    void shouldThrowWhenReplicaDoesNotAcknowledge(String key) {
        EdgeClient replicated = client.waitingForReplicas(1).withTimeout(Duration.ofSeconds(1));
        cluster.replicaOf(key).pause();

        assertThatThrownBy(() -> replicated.incr(key))
                .isInstanceOf(UnconfirmedWriteException.class)
                .hasMessageEndingWith("executed it, but 0 of 1 replicas acknowledged it within 1s");
        assertThat(replicated.get(key)).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCAL, REMOTE})
    void shouldWaitForFsyncOnMasterAndReplica(String key) {
        EdgeClient durable = client.waitingForFsync().withTimeout(Duration.ofSeconds(5));
        assertThat(durable.waitingForReplicas(1).incr(key)).isEqualTo(1);

        cluster.replicaOf(key).pause();
        assertThatThrownBy(() -> durable.waitingForReplicas(1).incr(key))
                .isInstanceOf(UnconfirmedWriteException.class)
                .hasMessageEndingWith("0 of 1 replicas fsynced it within 5s");

        cluster.masterOf(key).disk().failFsync();
        assertThatThrownBy(() -> durable.incr(key))
                .isInstanceOf(UnconfirmedWriteException.class)
                .hasMessageEndingWith("it was not fsynced within 5s");
    }

    @Test
    @Tag("slow")
    void shouldFollowRedirectToTlsPortWhenClusterUsesTls() {
        try (EmbeddedCluster secure = EmbeddedCluster.builder().masters(3).tls().start();
                SessionPool sessions = new SessionPool("m", List.of(Handles.server(secure.masterOf(LOCAL))))) {
            assertThat(new EdgeClient(sessions).incr(REMOTE)).isEqualTo(1);
        }
    }
}
