package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.edge.internal.remote.RemoteData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A backup never replaces a file of a machine. {@link RemoteData} implements the commands. */
class BackupTargetTest {
    private static final String BASE = "appendonlydir/appendonly.aof.1.base.rdb";

    @TempDir
    Path root;

    private EdgeRedisBuilder machine() {
        return EdgeRedis.builder(root.resolve("data")).outbox(OutboxFixture.OFFLINE, "events");
    }

    private static void assertRefused(EdgeRedis edge, Path file) {
        Upstream member = Upstream.at("127.0.0.1", edge.port());
        assertThatIllegalArgumentException().as("%s", file).isThrownBy(() -> edge.backup(file));
        assertThatIllegalArgumentException().as("%s", file).isThrownBy(() -> RemoteData.backUp(member, file, false));
    }

    @Test
    void shouldRefuseEveryFileOfTheMachineAndAcceptOthersBesideThem() throws IOException {
        try (EdgeRedis edge = machine().start()) {
            for (String file : List.of(
                    "node-1/" + BASE,
                    "node-1.conf",
                    "deployment.conf",
                    "backup-id",
                    ".lock",
                    "outbox/deployment.conf",
                    "outbox/node-1/" + BASE,
                    "outbox/delivered/senders",
                    "missing/../node-1/" + BASE)) {
                assertRefused(edge, root.resolve("data/" + file));
            }
            Path workingDirectory = Path.of("").toRealPath();
            if (workingDirectory.getRoot().equals(root.getRoot())) {
                assertRefused(edge, workingDirectory.relativize(root.resolve("data/deployment.conf")));
            }

            for (String file : List.of("data/shop.rdb", "data/shop.rdb", "data/backups/deployment.conf.rdb")) {
                edge.backupPortable(root.resolve(file));
                assertThat(root.resolve(file)).isNotEmptyFile();
            }
        }
    }

    @Test
    void shouldRefuseConfigurationsUsersAndCertificates() throws IOException {
        Path config = Files.writeString(root.resolve("redis.conf"), "hz 10\n");
        Path users = Files.writeString(root.resolve("users.acl"), "user default on nopass ~* &* +@all\n");
        try (EdgeRedis edge = machine().configFile(config).aclFile(users).start()) {
            assertRefused(edge, config);
            assertRefused(edge, users);
            assertRefused(edge, Files.writeString(root.resolve("ca.crt"), "-----BEGIN CERTIFICATE-----\n"));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldFollowSymbolicLinks() throws IOException {
        Path data = Files.createDirectory(root.resolve("data"));
        Files.createSymbolicLink(data.resolve("node-1"), Files.createDirectory(root.resolve("volume")));
        Path folder = root.resolve("folder");
        try (EdgeRedis edge = machine().start()) {
            Files.createSymbolicLink(folder, data.resolve("outbox/node-1"));
            assertRefused(edge, root.resolve("volume/" + BASE));
            assertRefused(edge, folder.resolve("dump.rdb"));
            assertRefused(edge, folder.resolve("../deployment.conf"));
            assertRefused(edge, Files.createSymbolicLink(root.resolve("link.rdb"), data.resolve("deployment.conf")));

            Files.createSymbolicLink(root.resolve("shop.rdb.commands"), data.resolve("node-1.conf"));
            assertThatIllegalArgumentException().isThrownBy(() -> edge.backupPortable(root.resolve("shop.rdb")));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(machine().backups(folder.resolve("backups"), Duration.ofHours(1), 1)::start);
    }
}
