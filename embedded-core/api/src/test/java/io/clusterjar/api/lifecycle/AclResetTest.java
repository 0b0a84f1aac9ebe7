package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Checks that {@code reset()} undoes ACL changes. */
class AclResetTest {
    @Test
    void shouldForgetWhatWasSavedToTheFileWhenReset() {
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().config("aclfile", "users.acl").start();
                LocalClient client = redis.client()) {
            client.execute("ACL", "SETUSER", "default", "-get");
            client.execute("ACL", "SAVE");
            assertThatThrownBy(() -> client.get("k")).hasMessageContaining("NOPERM");

            redis.reset();

            assertThat(client.get("k")).isNull();
            assertThatThrownBy(() -> client.execute("ACL", "LOAD")).hasMessageContaining("No such file");
        }
    }

    @Test
    void shouldKeepClientsAuthenticatedWhenReset() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .config("user", "alice on >x ~* +@all")
                        .start();
                RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()))) {
            client.call("AUTH", "alice", "x");
            redis.node(0).execute("ACL", "SETUSER", "alice", "-get");

            redis.reset();

            assertThat(client.call("ACL", "WHOAMI")).contains("alice");
            assertThat(client.call("GET", "k")).isEqualTo("$-1\r\n");
        }
    }
}
