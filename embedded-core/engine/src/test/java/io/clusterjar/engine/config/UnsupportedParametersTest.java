package io.clusterjar.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every parameter is either used, rejected with a reason, or listed as ignored. */
class UnsupportedParametersTest {
    private static final Pattern USE = Pattern.compile("ConfigKey[.]([A-Z][A-Z0-9_]+)");

    /** Source files that mention parameters without implementing them. */
    private static final List<String> EXCLUDED_FILES = List.of(
            "UnsupportedParameters.java",
            "ParameterChanges.java",
            "ArrayParameters.java",
            "EmbeddedDefaults.java",
            "ConfigValueCodec.java",
            "ConfigRewriter.java");

    /** Parameters that only the standalone server uses. They have no effect on embedded nodes. */
    private static final Set<ConfigKey> PROCESS_ONLY = Set.of(
            ConfigKey.BIND_SOURCE_ADDR,
            ConfigKey.DIR,
            ConfigKey.UNIXSOCKET,
            ConfigKey.UNIXSOCKETPERM,
            ConfigKey.LOGLEVEL,
            ConfigKey.REPLICAOF,
            ConfigKey.SHUTDOWN_ON_SIGINT);

    @Test
    void shouldClassifyEveryParameter() throws IOException {
        TreeSet<String> read = new TreeSet<>();
        for (Path file : Repository.coreSources()) {
            if (!EXCLUDED_FILES.contains(file.getFileName().toString())) {
                String source = Files.readString(file);
                if (source.contains("ConfigKey.")) { // much faster than the pattern
                    USE.matcher(source).results().forEach(use -> read.add(use.group(1)));
                }
            }
        }
        SoftAssertions softly = new SoftAssertions();
        for (ConfigKey key : ConfigKey.values()) {
            boolean supported = UnsupportedParameters.rejectionReason(key) == null
                    && UnsupportedParameters.ignoreReason(key) == null;
            softly.assertThat(supported)
                    .as("%s is supported", key.configName())
                    .isEqualTo(read.contains(key.name()) && !PROCESS_ONLY.contains(key));
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @CsvSource({
        "activedefrag, yes, modified Jemalloc",
        "unixsocket, /tmp/s, TCP ports only",
        "loadmodule, x.so, modules cannot be loaded"
    })
    void shouldExplainWhyParameterIsRejected(String name, String value, String reason) {
        assertThatThrownBy(() -> new ServerConfig().set(name, value)).hasMessageContaining(reason);
        assertThatThrownBy(() -> new ServerConfig().set(name, value)).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bind-source-addr", "activedefrag"})
    void shouldApplyNothingWhenOneParameterIsRejected(String name) {
        ServerConfig config = new ServerConfig();
        String value = name.equals("activedefrag") ? "yes" : "1";
        assertThat(config.setAll(List.of("timeout", "7", name, value), false)).contains("'" + name + "'");
        assertThat(config.text(ConfigKey.TIMEOUT)).isEqualTo("0");
        assertThat(config.setAll(
                        List.of(
                                name,
                                config.text(ConfigKey.valueOf(
                                        name.toUpperCase(Locale.ROOT).replace('-', '_')))),
                        false))
                .isNull();
    }
}
