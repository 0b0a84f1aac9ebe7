package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.internal.options.EdgeDescription;
import io.clusterjar.edge.internal.options.EdgeOption;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No host has the optional address in {@code bind}, so a machine that starts listens only on loopback. */
class OpenBusTest {
    private static final String PROTECTION = "cluster-bus-port-protected-mode";

    private final Path scratch;
    private final Path data;
    private final int port = FreePorts.consecutive(1);
    private final EdgeRedisBuilder builder;

    OpenBusTest(@TempDir Path scratch) throws IOException {
        this.scratch = scratch;
        data = scratch.resolve("data");
        builder = EdgeRedis.builder(data)
                .password("secret")
                .bind("127.0.0.1", "-192.0.2.1")
                .port(port)
                .peers("127.0.0.1:" + port);
    }

    private void assertRefused(String... parts) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.start().close())
                .withMessageContainingAll(parts);
        assertThat(data).doesNotExist();
    }

    private Path certificates() throws Exception {
        return TlsDirectory.create(scratch.resolve("tls")).path();
    }

    private static void assertStartsWithoutWarning(EdgeRedisBuilder options) {
        try (EdgeRedis edge = options.start()) {
            assertThat(edge.client().execute("PING")).isEqualTo("PONG");
        }
        assertThat(CapturedLog.lines()).noneMatch(line -> line.contains("not applied"));
    }

    @Test
    void shouldNameBothCommandsAndTheWayOutWhenOnlyAPasswordIsSet() {
        builder.peers("till-1:" + port, "till-2:" + port, "till-3:" + port);

        assertRefused(
                "192.0.2.1 opens the cluster bus",
                "`clusterjar edge certificates till-1 till-2 till-3 --client admin`",
                "tls(Path.of(\"tls\"))",
                "config(\"" + PROTECTION + "\", \"no\")");
    }

    @Test
    void shouldCertifyTheServiceAndItsMachinesWhenOneNameHasAllPeers() {
        builder.peers("site:" + port, 3);

        assertRefused("`clusterjar edge certificates \"site,*.site\" --client admin`");
    }

    @Test
    void shouldUseTheWordsOfTheInterface() {
        assertThat(refusalOf(EdgeOption::flag)).contains(" --tls-directory=tls.", " --config " + PROTECTION + "=no");
        assertThat(refusalOf(EdgeOption::property))
                .contains(" clusterjar.edge.tls-directory=tls.", " clusterjar.edge.config." + PROTECTION + "=no");
    }

    private String refusalOf(Function<EdgeOption, String> spelling) {
        EdgeDescription description = new EdgeDescription(EdgeOptions.ALL, spelling);
        return assertThatIllegalArgumentException()
                .isThrownBy(() -> description.start(builder).close())
                .actual()
                .getMessage();
    }

    @Test
    void shouldRefuseTlsWhenItAsksForNoCertificate() throws Exception {
        builder.tls(certificates()).config("tls-auth-clients", "no");

        assertRefused("Change tls-auth-clients from no to optional");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no\n" + PROTECTION + " yes"})
    void shouldRefuseWhenAFileKeepsTheProtection(String value) throws IOException {
        builder.configFile(Files.writeString(scratch.resolve("redis.conf"), PROTECTION + " " + value));

        assertRefused("opens the cluster bus");
    }

    @Test
    void shouldRefuseAnotherValue() {
        builder.config(PROTECTION, "off");

        assertRefused(PROTECTION + "=off must be yes or no");
    }

    @Test
    void shouldStartWhenAFileTurnsTheProtectionOff() throws IOException {
        Path file = Files.writeString(scratch.resolve("redis.conf"), PROTECTION + " \"NO\"\r\n");

        assertStartsWithoutWarning(builder.configFile(file));
    }

    @Test
    void shouldStartWhenTheBuilderTurnsTheProtectionOff() {
        assertStartsWithoutWarning(builder.config(PROTECTION, "no"));
    }

    @Test
    void shouldStartWhenTheBusIsLocal() {
        assertStartsWithoutWarning(builder.bind("127.0.0.1"));
    }

    @Test
    void shouldKeepRequiringCertificatesOnTheBusWhileItRuns() throws Exception {
        try (EdgeRedis edge =
                builder.tls(certificates()).config(PROTECTION, "yes").start()) {
            assertThatThrownBy(() -> edge.client().execute("CONFIG", "SET", "tls-auth-clients", "no"))
                    .hasMessageContaining("the cluster bus would accept any peer");
            edge.client().execute("CONFIG", "SET", "tls-auth-clients", "optional");

            assertThat(edge.client().execute("CONFIG", "GET", "tls-auth-clients"))
                    .isEqualTo(List.of("tls-auth-clients", "optional"));
        }
    }
}
