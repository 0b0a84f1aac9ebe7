package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;

/** Runs the standalone tests over mutual TLS. */
@RedisStandalone(replicas = 1, password = "secret", tls = true, config = "tls-auth-clients=yes")
class StandaloneOverTlsTest extends StandaloneParametersTest {
    @Tag("slow")
    @Test
    void shouldConnectRedisson(RedissonClient redisson) {
        redisson.getBucket("a", StringCodec.INSTANCE).set("1");
        assertThat(redisson.getBucket("a", StringCodec.INSTANCE).get()).isEqualTo("1");
    }
}
