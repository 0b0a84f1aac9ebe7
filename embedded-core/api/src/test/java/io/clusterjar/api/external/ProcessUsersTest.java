package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeEngine;
import io.clusterjar.StartFailedException;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deployment controls its {@code redis-server} processes even if the application disables the default user. */
@Tag("slow")
class ProcessUsersTest {
    private static final String REPLICATION_USER = "copier on >one +psync +replconf +ping";

    @BeforeAll
    static void requireServer() {
        RealRedis.require(RealServer.REDIS_7_0);
    }

    private static EmbeddedRedisBuilder processes() {
        return EmbeddedRedis.builder()
                .replicas(1)
                .engine(NodeEngine.PROCESS)
                .config("masteruser", "copier")
                .config("masterauth", "one");
    }

    private static void assertControlled(EmbeddedRedisBuilder builder) {
        try (EmbeddedRedis redis = builder.start()) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.await().replicated();
            assertThat(redis.node(1).keyCount()).isOne();

            redis.node(1).restart();
            redis.reset();

            assertThat(redis.initialMaster().keyCount()).isZero();
            try (LocalClient anonymous = redis.client()) {
                assertThatThrownBy(() -> anonymous.execute("PING")).hasMessageContaining("NOAUTH");
            }
        }
    }

    @Test
    void shouldControlServersWhenTheDefaultUserIsOff() {
        assertControlled(processes().config("user", "default off").config("user", REPLICATION_USER));
    }

    @Test
    @Tag("long")
    void shouldControlServersWhenAnAclFileTurnsTheDefaultUserOff() throws IOException {
        String users = "user default off\nuser " + REPLICATION_USER;
        // The aclfile name is relative to the working directory.
        Path file = Files.createTempFile(Path.of(""), "users", ".acl");
        try {
            Files.writeString(file, users);

            assertControlled(processes().config("aclfile", file.toString()));

            assertThat(file).hasContent(users);
        } finally {
            Files.delete(file);
        }
    }

    @ParameterizedTest
    @CsvSource({"copier on >other +@all, WRONGPASS", "copier on >one +ping, NOPERM"})
    @Tag("long")
    void shouldNameTheReplyWhenMastersRejectReplicas(String user, String reply) {
        assertThatThrownBy(processes().config("user", user)::start)
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll("node-2 cannot replicate from node-1", reply);
    }
}
