package io.clusterjar.engine.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StartFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas and sentinels authenticate as their own users. If a server rejects them, the start fails with its reply. */
class LinkAuthenticationTest {
    private static EmbeddedSentinelBuilder withUsers() {
        return EmbeddedSentinel.builder()
                .downAfter(Duration.ofSeconds(3))
                .config("user", "default off")
                .config("user", "copier on >one +psync +replconf +ping")
                .config(
                        "user",
                        "watcher on >two allchannels +multi +slaveof +ping +exec +subscribe +config|rewrite +role"
                                + " +publish +info +client|setname +client|kill +script|kill")
                .config("masteruser", "copier")
                .config("masterauth", "one");
    }

    private static void assertFailsOverBeforeAndAfterReset(EmbeddedSentinelBuilder builder) {
        try (EmbeddedSentinel redis = builder.startStepped(1)) {
            ClusterNode old = redis.masterNamed("mymaster");
            for (int round = 0; round < 2; round++) {
                assertThat(redis.masterNamed("mymaster")).isSameAs(old);
                old.crash();
                assertThat(redis.await().masterNamed("mymaster").isNot(old).isMaster())
                        .isTrue();
                redis.reset();
            }
        }
    }

    @Test
    void shouldFailOverWhenSentinelsHaveTheirOwnUsers() {
        assertFailsOverBeforeAndAfterReset(withUsers()
                .sentinelConfig("auth-user", "watcher")
                .sentinelConfig("auth-pass", "two")
                .sentinelConfig("user", "default off")
                .sentinelConfig("user", "peer on >three &* +@all")
                .sentinelConfig("sentinel-user", "peer")
                .sentinelConfig("sentinel-pass", "three"));
    }

    @Test
    void shouldUseTheDefaultUserWhenOnlyAuthPassIsSet() {
        assertFailsOverBeforeAndAfterReset(EmbeddedSentinel.builder()
                .downAfter(Duration.ofSeconds(3))
                .config("requirepass", "pä ss")
                .config("user", "copier on >one +psync +replconf +ping")
                .config("masteruser", "copier")
                .config("masterauth", "one")
                .sentinelConfig("auth-pass", "pä ss"));
    }

    @Test
    void shouldFailOverWhenCommandsAreRenamedTwice() {
        assertFailsOverBeforeAndAfterReset(EmbeddedSentinel.builder()
                .downAfter(Duration.ofSeconds(3))
                .config("rename-command", "INFO first\nfirst second\nSLAVEOF follow"));
    }

    @Test
    void shouldDisconnectClientsOfAPromotedReplicaWhenResetAndClientIsDisabled() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .config("rename-command", "CLIENT \"\"")
                .startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            replica.execute("REPLICAOF", "NO", "ONE");
            try (LocalClient client = replica.client()) {
                client.execute("MULTI");

                redis.reset();

                assertThatThrownBy(() -> client.execute("EXEC"))
                        .hasMessageContaining("closed the connection during the transaction");
            }
        }
    }

    @Test
    void shouldRejectAuthUserWhenThereIsNoPassword() {
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedSentinel.builder().sentinelConfig("auth-user", "watcher")::spec)
                .withMessageContainingAll("auth-user=watcher", "auth-pass");
    }

    @ParameterizedTest
    @CsvSource({
        "copier, one, NOPERM User copier has no permissions to run the 'info' command",
        "watcher, mistyped, WRONGPASS",
        "'', '', NOAUTH"
    })
    void shouldNameTheReplyWhenNodesRejectSentinels(String user, String password, String reply) {
        EmbeddedSentinelBuilder builder =
                withUsers().sentinelConfig("auth-user", user).sentinelConfig("auth-pass", password);

        assertThatThrownBy(builder::start)
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll("sentinel-1 cannot monitor node-1", reply, "auth-user")
                .hasMessageNotContaining("mistyped");
    }

    @Test
    void shouldNameTheReplyWhenSentinelsRejectEachOther() {
        EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder().sentinelConfig("user", "default off");

        assertThatThrownBy(() -> builder.startStepped(1))
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll("sentinel-1 cannot monitor sentinel-2", "NOAUTH", "sentinel-user");
    }

    @ParameterizedTest
    @CsvSource({
        "user, copier on >other +@all, WRONGPASS",
        "user, copier off >one +@all, WRONGPASS",
        "user, copier on >one +ping +replconf, NOPERM User copier has no permissions to run the 'psync' command",
        "masteruser, '', ERR AUTH <password> called without any password",
        "rename-command, AUTH login, ERR unknown command 'AUTH'",
        "rename-command, PING hidden, ERR unknown command 'PING'"
    })
    void shouldNameTheReplyWhenMastersRejectReplicas(String name, String value, String reply) {
        for (DeploymentBuilder<?> builder : List.of(
                EmbeddedRedis.builder().replicas(1),
                EmbeddedCluster.builder().replicas(1),
                EmbeddedSentinel.builder())) {
            builder.config("masteruser", "copier").config("masterauth", "one").config(name, value);
            if (!name.equals("user")) {
                builder.config("user", "copier on >one +@all");
            }

            assertThatThrownBy(() -> builder.spec().startStepped(1))
                    .isInstanceOf(StartFailedException.class)
                    .hasMessageContainingAll("cannot replicate from node-1", reply, "masteruser");
        }
    }

    @Test
    void shouldReplicateWithSyncWhenPsyncIsDenied() {
        Map<String, String> syncOnly =
                Map.of("user", "copier on >one +ping +sync +replconf", "masteruser", "copier", "masterauth", "one");
        for (DeploymentBuilder<?> builder : List.of(
                EmbeddedRedis.builder().replicas(1),
                EmbeddedCluster.builder().masters(1).replicas(1))) {
            try (RedisDeployment redis = builder.config(syncOnly).startStepped(1)) {
                redis.node(0).execute("SET", "cart", "book");
                redis.await().replicated();

                assertThat(redis.node(1).execute("GET", "cart")).isEqualTo("book");
            }
        }
    }

    @Test
    void shouldAddNoReplicaWhenItsMasterWouldRejectIt() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1)) {
            cluster.node(0).execute("CONFIG", "SET", "requirepass", "changed");

            assertThatThrownBy(() -> cluster.addReplica(cluster.node(0)))
                    .isInstanceOf(StartFailedException.class)
                    .hasMessageContainingAll("cannot replicate from node-1", "NOAUTH");
            assertThat(cluster.nodes()).hasSize(3);
        }
    }
}
