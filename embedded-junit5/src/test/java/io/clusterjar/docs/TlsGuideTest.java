package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.Tls;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the snippets of guides/tests/tls-and-acl.md. */
class TlsGuideTest {
    @Tag("slow")
    @Test
    void shouldConnectWithLettuce() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().tls().start();
                RedisClusterClient client = RedisClusterClient.create(
                        "rediss://" + cluster.addresses().get(0))) {
            Tls tls = cluster.tls();
            SslOptions ssl = SslOptions.builder()
                    .truststore(tls.trustStore().toFile(), tls.storePassword())
                    .keystore(tls.keyStore().toFile(), tls.storePassword().toCharArray())
                    .build();
            client.setOptions(ClusterClientOptions.builder().sslOptions(ssl).build());
            assertEquals("OK", client.connect().sync().set("cart:42", "book"));
        }
    }

    @Test
    void shouldRejectWritesOfReadOnlyUser() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .config("user", "alice on >secret ~cart:* +@read")
                        .start();
                LocalClient alice = cluster.client("alice", "secret")) {
            assertNull(alice.get("cart:42"));
            RedisErrorException error = assertThrows(RedisErrorException.class, () -> alice.set("cart:42", "book"));
            assertEquals("NOPERM", error.code());
        }
    }
}
