package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.EmbeddedRedisParameter;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(EmbeddedRedisParameter.class)
@BesideRedis
class MigrateLikeRedisTest {
    private final RespClient embeddedClient;
    private final RespClient referenceClient;
    private final EmbeddedRedis target = EmbeddedRedis.builder().start();
    private final LocalClient targetClient = target.client();

    MigrateLikeRedisTest(RealRedis redis, EmbeddedRedis embedded) throws IOException {
        referenceClient = redis.connect();
        embeddedClient = new RespClient(new Socket(InetAddress.getLoopbackAddress(), embedded.port()));
    }

    @AfterEach
    void close() {
        embeddedClient.close();
        referenceClient.close();
        targetClient.close();
        target.close();
    }

    /** Returns the reply, the keys that remain on the source, and the keys on the target. */
    private List<Object> migrate(RespClient source, String key, String... more) {
        source.call("FLUSHALL");
        source.call("MSET", "a", "1", "b", "2", "c", "3", "d", "4");
        targetClient.execute("FLUSHALL");
        targetClient.execute("SET", "b", "old");
        String[] args = new String[more.length + 6];
        List<String> head = List.of("MIGRATE", "127.0.0.1", Integer.toString(target.port()), key, "0", "50000");
        for (int i = 0; i < args.length; i++) {
            args[i] = i < head.size() ? head.get(i) : more[i - head.size()];
        }
        String reply = source.call(args);
        return List.of(
                reply,
                source.call("EXISTS", "a"),
                source.call("EXISTS", "b"),
                source.call("EXISTS", "c"),
                source.call("EXISTS", "d"),
                new TreeSet<>((List<?>) targetClient.execute("KEYS", "*")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KEYS a b c", // the target already has b
                "REPLACE KEYS a b c",
                "COPY KEYS a b c",
                "KEYS a none c",
                "KEYS none",
                "AUTH wrong KEYS a c",
                "AUTH2 nobody wrong KEYS a c"
            })
    void shouldKeepKeysThatTheTargetRejects(String options) {
        String[] args = options.split(" ");
        assertThat(migrate(embeddedClient, "", args)).isEqualTo(migrate(referenceClient, "", args));
        assertThat(migrate(embeddedClient, "", args))
                .isEqualTo(migrate(referenceClient, "", args)); // reuses the cached connection
    }

    @Test
    void shouldReuseTheConnectionAfterAnError() {
        assertThat(migrate(embeddedClient, "b")).isEqualTo(migrate(referenceClient, "b"));
        assertThat(migrate(embeddedClient, "a")).isEqualTo(migrate(referenceClient, "a"));
    }
}
