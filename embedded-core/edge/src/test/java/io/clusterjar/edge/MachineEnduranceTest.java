package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.endurance.BrokenPeer;
import io.clusterjar.testing.endurance.BrokenPeer.Failure;
import io.clusterjar.testing.endurance.Endurance;
import io.clusterjar.testing.endurance.VanishingClients;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A single machine on real sockets and files, under faults that last. */
@Tag("slow")
class MachineEnduranceTest {
    private final Path directory;
    private final EdgeRedisBuilder builder;
    private final Endurance endurance;

    MachineEnduranceTest(@TempDir Path directory) {
        this.directory = directory;
        builder = EdgeRedis.builder(directory.resolve("data")).config("hz", "1");
        endurance = new Endurance(directory);
    }

    /** Returns an action that lets one period of a replica's retries pass. */
    private static Endurance.Attempt nextSecond(EdgeRedis edge) {
        return () -> Machines.runtimeOf(edge).time().advance(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @TieredSource(
            value = {"REFUSED, false, 1000", "TRUNCATED_SNAPSHOT, false, 250"},
            addsLong = {
                "RESET, false, 1000",
                "SILENT, false, 1000",
                "REJECTED, false, 1000",
                "REFUSED, true, 1000",
                "RESET, true, 250",
                "SILENT, true, 250",
                "REJECTED, true, 250",
                "CORRUPT_SNAPSHOT, false, 250"
            })
    void shouldNotGrowWhenTheCentralServerFails(Failure failure, boolean tls, int attempts) throws Exception {
        try (BrokenPeer central = new BrokenPeer(failure)) {
            Upstream upstream = Upstream.at("127.0.0.1", central.port()).password("secret");
            builder.replicaOf(
                    tls
                            ? upstream.tls(TlsDirectory.create(directory.resolve("tls"))
                                    .ca())
                            : upstream);
            try (EdgeRedis edge = builder.config("repl-timeout", "5").start()) {
                endurance.firstRound(attempts).assertNoGrowth(central.counting(1, nextSecond(edge)));
            }
        }
    }

    @ParameterizedTest
    @TieredSource(value = "false", addsLong = "true")
    void shouldNotGrowWhenTheCentralNameDoesNotResolve(boolean silent) throws Exception {
        try (EdgeRedis edge = builder.config("repl-timeout", "1").start()) {
            edge.machine().names().use((name, onAnswer) -> {
                if (!silent) {
                    onAnswer.accept(List.of());
                }
            });
            edge.machine().nodes().get(0).administer("REPLICAOF", "central.invalid", "6379");

            endurance.assertNoGrowthPer(() -> Machines.runtimeOf(edge).time().advance(Duration.ofSeconds(3)));
        }
    }

    @Test
    void shouldNotGrowWhenClientsVanish() throws Exception {
        try (EdgeRedis edge = builder.start()) {
            endurance.firstRound(250).assertNoGrowthPer(new VanishingClients(edge.port(), VanishingClients.SESSIONS));
        }
    }

    @Test
    @Tag("long")
    void shouldNotGrowWhenProbesOfTheTlsAndHttpPortsVanish() throws Exception {
        int http = FreePorts.next();
        builder.tls(TlsDirectory.create(directory.resolve("tls")).path()).http("127.0.0.1", http);
        try (EdgeRedis edge = builder.start()) {
            endurance.firstRound(250).assertNoGrowthPer(new VanishingClients(edge.port(), VanishingClients.PROBES));
            endurance
                    .firstRound(250)
                    .assertNoGrowthPer(
                            new VanishingClients(http, List.of("", "GET /li", "GET /metrics HTTP/1.1\r\n\r\n")));
        }
    }

    @Test
    @Tag("long")
    void shouldNotGrowWhenClientsRejectTheCertificate() throws Exception {
        SSLContext stranger = TlsDirectory.create(directory.resolve("other")).anonymousClient();
        try (EdgeRedis edge = builder.tls(
                        TlsDirectory.create(directory.resolve("tls")).path())
                .start()) {
            endurance
                    .firstRound(100)
                    .assertNoGrowthPer(() -> assertThatThrownBy(() -> TlsDirectory.handshake(stranger, edge.port()))
                            .isInstanceOf(SSLException.class));
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "yes, false",
            addsLong = {"no, false", "no, true"})
    void shouldNotGrowWhenSnapshotsForReplicasFail(String diskless, boolean diskFull) throws Exception {
        builder.config("repl-diskless-sync", diskless).config("repl-diskless-sync-delay", "0");
        builder.config("rdb-key-save-delay", diskFull ? "0" : "10000000"); // the replica leaves during the snapshot
        try (EdgeRedis edge = builder.start()) {
            edge.client().set("key", "value");
            if (diskFull) {
                edge.machine().nodeHandles().get(0).disk().full();
            }

            endurance.firstRound(250).assertNoGrowthPer(() -> {
                try (Socket replica = new Socket("127.0.0.1", edge.port())) {
                    replica.setSoLinger(true, 0);
                    replica.setSoTimeout(120_000);
                    replica.getOutputStream().write("REPLCONF capa eof\r\n".getBytes(ISO_8859_1));
                    assertThat(replica.getInputStream().readNBytes(5))
                            .asString()
                            .isEqualTo("+OK\r\n");
                    replica.getOutputStream().write("PSYNC ? -1\r\n".getBytes(ISO_8859_1));
                    Machines.runtimeOf(edge).time().advance(Duration.ofSeconds(3));
                }
            });
        }
    }

    @ParameterizedTest
    @TieredSource(value = "false", addsLong = "true")
    void shouldNotGrowWhenBackupsFail(boolean portable) throws Exception {
        Path file = directory.resolve("backup.rdb");
        Files.createDirectories(file.resolve("obstacle"));
        try (EdgeRedis edge = builder.start()) {
            edge.client().set("key", "value");
            Consumer<Path> backup = portable ? edge::backupPortable : edge::backup;

            endurance
                    .firstRound(250)
                    .assertNoGrowthPer(
                            () -> assertThatThrownBy(() -> backup.accept(file)).hasMessageContaining("backup.rdb"));
        }
    }
}
