package io.clusterjar.api.builder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redis reads values as bytes, but Java clients send their passwords as UTF-8. */
class NonAsciiValuesTest {
    private static final String WORD = "geheimnistr\u00e4ger";
    private static final String LOGIN = "requirepass " + WORD + "\nmasterauth " + WORD + "\n";
    /** Under Sentinel, the name of the master takes the place of a key. */
    private static final String KEY = "mymaster";

    @TempDir
    Path directory;

    @Test
    void shouldAddAUserForClientsWhenThePasswordIsNotUtf8() throws IOException {
        Path file = write(LOGIN, ISO_8859_1);

        try (EmbeddedRedis redis = EmbeddedRedis.builder().configFile(file).start();
                RespClient client = new RespClient(
                        new Socket(redis.node(0).host(), redis.node(0).port()))) {
            assertThat(client.call("PING")).startsWith("-NOAUTH");
            assertThat(client.call("AUTH", redis.username(), redis.password())).isEqualTo("+OK\r\n");
            assertThat(client.call("AUTH", WORD)).as("the bytes of the file").isEqualTo("+OK\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "windows-1252"})
    void shouldFailOverWhenAFileHasThePassword(String charset) throws IOException {
        Path file = write(LOGIN, Charset.forName(charset));

        assertFailsOver(EmbeddedCluster.builder().replicas(1).configFile(file));
        assertFailsOver(EmbeddedSentinel.builder().configFile(file));
    }

    @Test
    void shouldFailOverWhenAnOptionHasThePassword() throws IOException {
        Path file = write("requirepass old\nmasterauth old\n", UTF_8);
        Path sentinels = Files.writeString(
                directory.resolve("sentinel.conf"),
                "sentinel monitor mymaster 127.0.0.1 6379 2\nsentinel auth-pass mymaster old\n");

        assertFailsOver(EmbeddedCluster.builder().replicas(1).password(WORD));
        assertFailsOver(EmbeddedCluster.builder().replicas(1).config("requirepass", WORD));
        assertFailsOver(EmbeddedSentinel.builder().password(WORD));
        assertFailsOver(EmbeddedSentinel.builder().configFile(file).password(WORD));
        assertFailsOver(EmbeddedSentinel.builder()
                .configFile(file)
                .configFile(sentinels)
                .password(WORD));
    }

    @ParameterizedTest
    @ValueSource(strings = {"logfile ", "dir ", "syslog-ident ", "user ", "rename-command KEYS "})
    void shouldStartWhenAnotherValueIsNotUtf8(String directive) throws IOException {
        Path file = write(directive + WORD, ISO_8859_1);

        try (EmbeddedRedis redis = EmbeddedRedis.builder().configFile(file).startStepped(1)) {
            assertThat(redis.node(0).client().incr(KEY)).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"aclfile %s", "sentinel monitor %s 127.0.0.1 6379 2"})
    void shouldNameTheEncodingWhenAFileNameOrASentinelLineIsNotUtf8(String line) throws IOException {
        Path file = write(line.replace("%s", WORD), ISO_8859_1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedSentinel.builder()
                        .configFile(file)
                        .startStepped(1)
                        .close())
                .withMessageContainingAll("redis.conf:1: ", "is not valid UTF-8");
    }

    private Path write(String text, Charset charset) throws IOException {
        return Files.writeString(directory.resolve("redis.conf"), text, charset);
    }

    private static void assertFailsOver(DeploymentBuilder<?> builder) {
        try (RedisDeployment redis = builder.startStepped(1)) {
            ClusterNode master = redis.findMasterOf(KEY).orElseThrow();
            master.client().set(KEY, "v");
            redis.await().replicated();

            master.crash();
            redis.await().masterOf(KEY).isNot(master);

            assertThat(redis.findMasterOf(KEY).orElseThrow().client().get(KEY)).isEqualTo("v");
        }
    }
}
