package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.runtime.tls.CertificateAuthority;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resolves the options of a machine without starting it, so no port is opened. */
class OpenBusWarningTest {
    private final EdgeRedisBuilder builder;
    private final TlsDirectory files;

    OpenBusWarningTest(@TempDir Path directory) throws Exception {
        builder =
                EdgeRedis.builder(directory.resolve("data")).password("secret").bind("127.0.0.1", "-192.0.2.1");
        CertificateAuthority authority = new CertificateAuthority("site");
        files = new TlsDirectory(directory.resolve("tls")).write(authority.issue("till", List.of()), authority);
    }

    private List<String> warningsOfSite() {
        EmbeddedClusterBuilder nodes =
                MachineLauncher.configure(EmbeddedCluster.builder().unformed(2), builder.settings());
        assertThat(List.of(nodes.spec(), nodes.spec())).hasSize(2);
        return warnings();
    }

    private static List<String> warnings() {
        return CapturedLog.lines().stream()
                .filter(line -> line.contains("cluster bus"))
                .toList();
    }

    @Test
    void shouldWarnOnceWhenTheBusHasNoTls() {
        assertThat(warningsOfSite())
                .singleElement()
                .asString()
                .contains("WARNING edge: ", "192.0.2.1", "clusterjar edge certificates", "--tls-directory");
    }

    @Test
    void shouldWarnWhenTlsAsksForNoCertificate() {
        builder.tls(files.path()).config("tls-auth-clients", "no");

        assertThat(warningsOfSite()).singleElement().asString().contains("Remove tls-auth-clients no");
    }

    @Test
    void shouldNotWarnWhenThereIsNoBusOrItIsLocalOrProtected() {
        assertThat(MachineLauncher.configure(EmbeddedRedis.builder(), builder.settings())
                        .spec())
                .isNotNull();
        assertThat(warnings()).isEmpty();
        builder.bind("127.0.0.1");
        assertThat(warningsOfSite()).isEmpty();
        builder.bind("192.0.2.1").tls(files.certificate(), files.key(), files.ca());
        assertThat(warningsOfSite()).isEmpty();
        builder.tls(files.path());
        assertThat(warningsOfSite()).isEmpty();
    }
}
