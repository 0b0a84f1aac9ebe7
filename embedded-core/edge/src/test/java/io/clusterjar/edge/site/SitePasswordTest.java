package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.edge.EdgeRedis;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests passwords of {@code redis.conf} that are not ASCII. */
class SitePasswordTest {
    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void shouldLogInToOtherMachinesWhenThePasswordIsUtf8() throws Exception {
        Path file = write("requirepass", "UTF-8");

        try (LoopbackSite site = new LoopbackSite(directory, options -> options.configFile(file))) {
            site.start();

            for (String key : List.of("a", "b", "c")) { // one key of each shard
                assertThat(site.machines.get(0).client().incr(key)).isEqualTo(1);
                assertThat(site.machines.get(1).client().get(key)).isEqualTo("1");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"requirepass", "masterauth"})
    void shouldRefuseASiteWhenThePasswordIsNotUtf8(String parameter) throws IOException {
        Path file = write(parameter, "windows-1252");

        try (LoopbackSite site = new LoopbackSite(directory, options -> options.configFile(file))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(site::startMachines)
                    .withMessageContaining(parameter + " is not valid UTF-8")
                    .withMessageNotContaining("geheimnis");
        }
        assertThat(directory.resolve("machine-0")).doesNotExist();
    }

    @Test
    void shouldServeTheApplicationOfASingleMachineWhenThePasswordIsNotUtf8() throws IOException {
        Path file = write("requirepass", "windows-1252");

        try (EdgeRedis edge =
                EdgeRedis.builder(directory.resolve("data")).configFile(file).start()) {
            assertThat(edge.client().incr("a")).isEqualTo(1);
        }
    }

    private Path write(String parameter, String charset) throws IOException {
        String line = parameter + " geheimnistr\u00e4ger\u20ac\n";
        return Files.writeString(directory.resolve("redis.conf"), line, Charset.forName(charset));
    }
}
