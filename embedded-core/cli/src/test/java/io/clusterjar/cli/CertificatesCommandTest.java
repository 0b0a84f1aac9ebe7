package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.runtime.tls.Pem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.SslOptions;

class CertificatesCommandTest {
    private final Path home;
    private final Path output;

    CertificatesCommandTest(@TempDir Path home) {
        this.home = home;
        output = home.resolve("certificates");
    }

    private Invocation run(String... arguments) {
        List<String> all = new ArrayList<>(List.of("edge", "certificates", "--output=" + output));
        all.addAll(List.of(arguments));
        return Invocation.start(home, all.toArray(String[]::new));
    }

    /** Returns the content of each file by its relative path. */
    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(output)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        output.relativize(file).toString().replace(File.separatorChar, '/'),
                        Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    /** Reads a certificate, and checks that the CA has signed it. */
    private X509Certificate certificate(String holder) throws IOException, GeneralSecurityException {
        X509Certificate certificate =
                Pem.certificates(output.resolve(holder).resolve("machine.crt")).get(0);
        certificate.verify(Pem.certificates(output.resolve("ca/ca.crt")).get(0).getPublicKey());
        return certificate;
    }

    private List<String> hosts(String machine) throws IOException, GeneralSecurityException {
        return certificate("machines/" + machine).getSubjectAlternativeNames().stream()
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    @Test
    void shouldKeepTheKeyOfTheCaApartAndEveryFilePrivate() throws Exception {
        assertThat(run("10.0.0.1", "--client=admin").succeeds()).contains("Created a new CA", "--tls-directory");

        assertThat(files())
                .containsOnlyKeys(
                        "ca/ca.crt",
                        "ca/ca.key",
                        "machines/10.0.0.1/ca.crt",
                        "machines/10.0.0.1/machine.crt",
                        "machines/10.0.0.1/machine.key",
                        "clients/admin/ca.crt",
                        "clients/admin/machine.crt",
                        "clients/admin/machine.key",
                        "clients/admin/client.p12");
        if (output.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            for (String file : files().keySet()) {
                assertThat(Files.getPosixFilePermissions(output.resolve(file)))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
        }
        assertThat(certificate("clients/admin").getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
    }

    @Test
    void shouldBeValidOnAMachineThatBootsIn1970() throws Exception {
        Instant end = Instant.now().plus(Duration.ofDays(7300));
        run("10.0.0.1", "--days=7300").succeeds();

        X509Certificate machine = certificate("machines/10.0.0.1");
        X509Certificate ca = Pem.certificates(output.resolve("ca/ca.crt")).get(0);
        assertThat(machine.getNotBefore().toInstant()).isEqualTo(Instant.EPOCH);
        assertThat(ca.getNotBefore().toInstant()).isEqualTo(Instant.EPOCH);
        assertThat(machine.getNotAfter().toInstant()).isBetween(end.minusSeconds(1), end.plusSeconds(600));
        assertThat(ca.getNotAfter().toInstant()).isAfter(end.plus(Duration.ofDays(3600)));
    }

    @Test
    void shouldCertifyNamesAndAddressesAndExplainRedirectsWhenThereIsNoAddress() throws Exception {
        assertThat(run("Till-1, 10.0.0.1", "[fd00::2]").succeeds()).doesNotContain("no IP address");
        assertThat(run("*.redis.shop.svc").succeeds()).contains("cluster-announce-hostname");

        assertThat(hosts("till-1")).containsExactly("till-1", "10.0.0.1", "localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(hosts("fd00__2")).contains("fd00:0:0:0:0:0:0:2");
        assertThat(hosts("_.redis.shop.svc")).contains("*.redis.shop.svc");
    }

    @Test
    void shouldAddAMachineButReplaceNothingUnlessAsked() throws Exception {
        run("10.0.0.1").succeeds();
        Map<String, String> before = files();

        assertThat(run("10.0.0.2", "10.0.0.1").fails(1)).contains("10.0.0.1 already has a certificate", "--renew");
        assertThat(run("10.0.0.1", "10.0.0.2", "--renew").fails(1)).contains("10.0.0.2 has no certificate to renew");
        assertThat(files()).isEqualTo(before);

        assertThat(run("10.0.0.2").succeeds()).doesNotContain("new CA");
        assertThat(files()).containsAllEntriesOf(before);
        assertThat(hosts("10.0.0.2")).contains("10.0.0.2");
    }

    @Test
    void shouldRenewUnderTheSameCaAndKeepTheHosts() throws Exception {
        run("till-1,10.0.0.1", "--client=admin").succeeds();
        Map<String, String> before = files();
        List<String> hosts = hosts("till-1");

        run("--renew").succeeds();
        assertThat(hosts("till-1")).isEqualTo(hosts);
        assertThat(files())
                .hasSameSizeAs(before)
                .allSatisfy((file, content) ->
                        assertThat(content.equals(before.get(file))).as(file).isEqualTo(file.contains("/ca.")));

        run("--renew", "till-1,10.0.1.1").succeeds();
        assertThat(hosts("till-1")).containsAll(hosts).contains("10.0.1.1");
    }

    @Test
    void shouldNeverStartASecondCaWhenTheFirstIsMissingOrDamaged() throws Exception {
        assertThat(run("--renew").fails(1)).contains("has no certificates to renew");
        run("10.0.0.1").succeeds();

        Files.writeString(output.resolve("ca/ca.key"), "");
        assertThat(run("10.0.0.2").fails(1)).contains("ca.key", "no readable private key");
        Files.move(output.resolve("ca"), home.resolve("safe"));
        assertThat(run("10.0.0.2").fails(1)).contains("ca.key is missing");
        assertThat(files()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --days=100       | Name the machines
            a --days=59      | --days=59 is not within 60 to 7300
            a --days=7301    | --days=7301 is not within 60 to 7300
            a 10.0.0.1:6379  | Leave out the port
            10.0.0.256       | not a host name or an IP address
            10.1             | not a host name or an IP address
            1::2::3          | not a host name or an IP address
            ../a             | not a host name or an IP address
            a,               | not a host name or an IP address
            a A              | a is named twice
            a --client=../b  | --client=../b must have
            """)
    void shouldWriteNothingWhenAnArgumentIsInvalid(String arguments, String message) {
        assertThat(run(arguments.split(" ", -1)).fails(2)).contains(message);
        assertThat(output).doesNotExist();
    }

    @Tag("slow")
    @Test
    void shouldLetJedisConnectWithTheStoreOfAClient() {
        run("10.0.0.1", "--client=admin", "--days=60").succeeds();
        File store = output.resolve("clients/admin/client.p12").toFile();
        char[] password = "clusterjar".toCharArray();
        SslOptions tls = SslOptions.builder()
                .keystore(store, password)
                .truststore(store, password)
                .build();

        try (EdgeRedis edge = EdgeRedis.builder(home.resolve("data"))
                        .tls(output.resolve("machines/10.0.0.1"))
                        .start();
                Jedis jedis = new Jedis(
                        new HostAndPort("127.0.0.1", edge.port()),
                        DefaultJedisClientConfig.builder()
                                .timeoutMillis(60_000)
                                .sslOptions(tls)
                                .build())) {
            assertThat(jedis.ping()).isEqualTo("PONG");
            assertThat(edge.health()).hasToString("ready");
        }
    }
}
