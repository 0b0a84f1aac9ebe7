package io.clusterjar.engine.proxy.predixy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.port.net.Address;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PredixyConfigTest {
    private static final String POOL = "ClusterServerPool {\nServers {\n+ 10.0.0.1:7000\n}\n}\n";

    private static PredixyConfig read(String text) {
        return PredixyConfig.of("predixy.conf", text);
    }

    private static IncludeStack.File file(String name, String text) {
        return new IncludeStack.File(ConfigSource.of(name, text));
    }

    @ParameterizedTest
    @CsvSource({"300s, 1 G, 500 ms", "+300, 1gb, 500m", "0300 seconds, 1024 MB, +500000us"})
    void shouldReadNumbersWhenTheyHaveAnyFormThatPredixyScans(String timeout, String memory, String interval) {
        PredixyConfig config = read("ClientTimeout " + timeout + "\nMaxMemory " + memory + "\n" + POOL)
                .with("RefreshInterval", interval);

        assertThat(config.clientTimeoutUs).isEqualTo(300_000_000);
        assertThat(config.maxMemoryBytes).isEqualTo(1 << 30);
        assertThat(config.servers.refreshIntervalUs).isEqualTo(500_000);
    }

    @Test
    void shouldReadAQuotedValueWhenItIsLongOrNotClosed() {
        String password = "a\\\"".repeat(20_000);

        assertThat(read(POOL.replace("Servers", "Password \"" + password + "\"\nServers")).servers.password)
                .isEqualTo("a\"".repeat(20_000));
        assertThat(read(POOL.replace("Servers", "Password \"a # b\nServers")).servers.password)
                .isEqualTo("a # b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "Authority;{;Auth {;};} | 2: an opening brace must follow its key on the same line",
                "Name a;Authority{;} | 2: an opening brace must follow its key on the same line",
                "Authority {;Auth {;} } | 3: a closing brace must be on a line of its own",
                "Authority {;Auth \"a\" b { | 2: only an opening brace or a comment may follow a quoted value",
                "Name a;Include | 2: Include needs a file name",
                "a {;a {;a {;a {;a {;a {;a {;a {;a {;a {;a { | 11: blocks are nested more than 10 deep",
            })
    void shouldNameTheLineAtFaultWhenTheSyntaxIsWrong(String lines, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(lines.replace(';', '\n') + "\n" + POOL))
                .withMessageStartingWith("predixy.conf:" + message);
    }

    @Test
    void shouldParseAllDirectives() {
        Map<String, String> files = Map.of(
                "cluster.conf", """
                        ClusterServerPool {
                            Password "a # b"          # not a comment within quotes
                            MasterReadPriority 60
                            StaticSlaveReadPriority 50
                            DynamicSlaveReadPriority 40
                            RefreshInterval 500ms
                            ServerTimeout 2
                            ServerFailureLimit 3
                            ServerRetryTimeout 100us
                            KeepAlive 120
                            Servers {
                                + 10.0.0.1:7000
                                + secret@10.0.0.2:7001
                            }
                        }
                        """,
                "auth.conf", "Authority {\n Auth {\n Mode read\n }\n Auth \"#x\" {\n Mode admin\n }\n}\n");

        PredixyConfig config =
                PredixyConfig.of(file("predixy.conf", """
                        Name test
                        Bind 127.0.0.1:7617
                        ClientTimeout 300
                        MaxMemory 1G
                        Include auth.conf
                        Include cluster.conf
                        """), (including, name) -> file(name, files.get(name)));

        assertThat(config.bind()).isEqualTo(new Address("127.0.0.1", 7617));
        assertThat(config.clientTimeoutUs).isEqualTo(300_000_000);
        assertThat(config.maxMemoryBytes).isEqualTo(1 << 30);
        ServerPoolConfig servers = config.servers;
        assertThat(servers.source).isEqualTo(ServerPoolConfig.Source.CLUSTER);
        assertThat(servers.password).isEqualTo("a # b");
        assertThat(List.of(
                        servers.masterReadPriority,
                        servers.staticReplicaReadPriority,
                        servers.dynamicReplicaReadPriority,
                        servers.serverFailureLimit,
                        servers.keepAliveSeconds))
                .containsExactly(60, 50, 40, 3, 120);
        assertThat(List.of(servers.refreshIntervalUs, servers.serverTimeoutUs, servers.serverRetryTimeoutUs))
                .containsExactly(500_000L, 2_000_000L, 100L);
        assertThat(servers.seeds)
                .containsExactly(
                        new ServerPoolConfig.Seed(new Address("10.0.0.1", 7000), ""),
                        new ServerPoolConfig.Seed(new Address("10.0.0.2", 7001), "secret"));
        assertThat(config.authority.byPassword("#x".getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                .isNotNull();
        assertThat(config.authority.byPassword("x".getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "Nmae x | predixy.conf:1: Nmae=x is unknown",
                "Bind 7617 | predixy.conf:1: Bind=7617 is not a valid address: 7617 is not of the form host:port",
                "ClientTimeout soon | predixy.conf:1: ClientTimeout=soon is not a number from 0 to 2147483647",
                "MaxMemory much | predixy.conf:1: MaxMemory=much is not a size such as 100M or 2G",
                "} | predixy.conf:1: a closing brace has no matching opening brace",
                "Authority { | predixy.conf:1: the block Authority has no closing brace",
                "LocalDC bj | predixy.conf: LocalDC=bj is not defined in DataCenter { .. }",
            })
    void shouldReportTheErrorAndItsLocation(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(line.strip() + "\n" + (line.contains("{") ? "" : POOL)))
                .withMessage(message);
    }

    @Test
    void shouldRequireOneCompletePool() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("Name x\n"))
                .withMessageStartingWith("predixy.conf: found 0 server pools");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("StandaloneServerPool {\nGroup a {\n+ h:1\n}\nGroup b {\n+ h:2\n}\n}\n"))
                .withMessageContaining("has several groups, so it requires Hash and Distribution");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("SentinelServerPool {\nGroup a {\n}\n}\n"))
                .withMessageContaining("has no Sentinels");
    }
}
