package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.ProcessExit;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

class ServerProcessTest {
    private static final String READY = "* Ready to accept connections tcp";

    @TempDir
    private Path directory;

    private static int port() throws IOException {
        return FreePorts.next();
    }

    private Path write(String... lines) throws IOException {
        return Files.writeString(directory.resolve("redis.conf"), String.join("\n", lines) + "\n");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldSaveOnSigtermAndReloadOnRestart() throws Exception {
        int port = port();
        write("port " + port, "pidfile redis.pid", "save 3600 1", "loglevel notice");
        try (ForkedServer server = ForkedServer.start(directory, "./redis.conf").awaitLine(READY);
                Jedis jedis = ForkedServer.client(port)) {
            assertThat(Files.readString(directory.resolve("redis.pid"))).isEqualTo(server.process.pid() + "\n");
            assertThat(jedis.info("server")).contains("process_id:" + server.process.pid() + "\r\n");
            jedis.set("cart", "book");

            server.process.toHandle().destroy(); // SIGTERM

            assertThat(server.awaitExit()).isZero();
            assertThat(server.printed)
                    .anyMatch(
                            line -> line.matches(
                                    server.process.pid()
                                            + ":M \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d\\.\\d{3} # Received SIGTERM scheduling shutdown\\.\\.\\."))
                    .anyMatch(line -> line.endsWith("* User requested shutdown..."))
                    .anyMatch(line -> line.endsWith("* Removing the pid file."))
                    .anyMatch(line -> line.endsWith("# Redis is now ready to exit, bye bye..."));
            assertThat(directory.resolve("redis.pid")).doesNotExist();
        }
        try (ForkedServer server = ForkedServer.start(directory, "redis.conf").awaitLine(READY);
                Jedis jedis = ForkedServer.client(port)) {
            assertThat(jedis.get("cart")).isEqualTo("book");
            assertThat(server.printed)
                    .anyMatch(line -> line.endsWith("* Loading RDB produced by version 7.2.8"))
                    .anyMatch(line -> line.endsWith("* Done loading RDB, keys loaded: 1, keys expired: 0."))
                    .anyMatch(line -> line.matches(".* \\* DB loaded from disk: \\d+\\.\\d{3} seconds"));
            assertThatThrownBy(() -> jedis.sendCommand(Protocol.Command.SHUTDOWN, "NOSAVE"))
                    .isInstanceOf(JedisConnectionException.class);
            assertThat(server.awaitExit()).isZero();
        }
    }

    @Tag("slow")
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldLogErrorAndKeepRunningWhenSaveOnSigtermFails() throws Exception {
        int port = port();
        write("port " + port, "save 3600 1");
        try (ForkedServer server = ForkedServer.start(directory, "redis.conf").awaitLine(READY);
                Jedis jedis = ForkedServer.client(port)) {
            jedis.set("cart", "book");
            Files.createFile(
                    Files.createDirectory(directory.resolve("dump.rdb")).resolve("file"));

            server.process.toHandle().destroy(); // SIGTERM

            server.awaitLine("Errors trying to shut down the server.");
            assertThat(server.printed)
                    .anyMatch(line -> line.contains("# Write error while saving DB to the disk: "))
                    .anyMatch(line -> line.endsWith("# Error trying to save the DB, can't exit."));
            assertThat(jedis.get("cart")).isEqualTo("book");
        }
    }

    @Tag("slow")
    @Test
    void shouldWriteLogAndConfigAndExitOnDebugSegfault() throws Exception {
        int port = port();
        write(
                "port " + port,
                "# kept",
                "dir .",
                "logfile redis.log",
                "enable-debug-command local",
                "io-threads 4",
                "user jos\u00e9 on >x ~caf\u00e9:* +@all");
        try (ForkedServer server = ForkedServer.start(directory, "redis.conf", "--maxmemory", "32mb")) {
            await(directory.resolve("redis.log"), READY);
            try (Jedis jedis = ForkedServer.client(port)) {
                assertThat(jedis.configGet("maxmemory")).containsEntry("maxmemory", "33554432");
                assertThat(Path.of(jedis.configGet("dir").get("dir")).toRealPath())
                        .isEqualTo(directory.toRealPath());
                assertThat(jedis.configSet("timeout", "77")).isEqualTo("OK");
                assertThat(jedis.configRewrite()).isEqualTo("OK");
                assertThat(directory.resolve("redis.conf"))
                        .content(StandardCharsets.UTF_8)
                        .contains("# kept\n", "\ntimeout 77\n", "\nlogfile redis.log\n", "\nmaxmemory 33554432\n")
                        .contains("\nuser jos\u00e9 on ", " ~caf\u00e9:* ");

                assertThatThrownBy(() -> jedis.sendCommand(() -> "DEBUG".getBytes(), "SEGFAULT"))
                        .isInstanceOf(JedisConnectionException.class);
                assertThat(server.awaitExit()).isEqualTo(139);
            }
            assertThat(server.printed).isEmpty();
            assertThat(directory.resolve("redis.log"))
                    .content()
                    .contains("# io-threads is ignored: ")
                    .contains("* Running mode=standalone, port=" + port + ".");
        }
    }

    private static void await(Path log, String text) throws IOException {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!Files.exists(log) || !Files.readString(log).contains(text)) {
            assertThat(System.nanoTime()).as("%s in %s", text, log).isLessThan(endNs);
            java.util.concurrent.locks.LockSupport.parkNanos(5_000_000);
        }
    }

    /**
     * Sentinel runs CONFIG REWRITE after a failover, so that a restarted master does not replicate from the old one.
     */
    @Tag("slow")
    @Test
    void shouldPersistReplicaofOnConfigRewrite() throws Exception {
        int port = port();
        write("port " + port, "slaveof 127.0.0.1 1", "# kept", "save \"\"");
        try (ForkedServer server = ForkedServer.start(directory, "redis.conf").awaitLine(READY);
                Jedis jedis = ForkedServer.client(port)) {
            assertThat(jedis.configGet("replicaof")).containsEntry("replicaof", "127.0.0.1 1");
            jedis.replicaofNoOne();
            jedis.set("cart", "book");
            assertThat(jedis.configGet("replicaof")).containsEntry("replicaof", "");
            jedis.configRewrite();
            assertThat(directory.resolve("redis.conf"))
                    .content()
                    .contains("# kept")
                    .doesNotContain("127.0.0.1 1");

            jedis.replicaof("127.0.0.1", 2);
            jedis.configRewrite();
            assertThat(directory.resolve("redis.conf")).content().contains("\nreplicaof 127.0.0.1 2\n");
            assertThat(server.process.isAlive()).isTrue();
        }
    }

    @Tag("slow")
    @Test
    void shouldPersistClusterConfigOutsideDataDirectory() throws Exception {
        Path nodes = Files.createDirectory(directory.resolve("etc")).resolve("nodes.conf");
        Files.createDirectory(directory.resolve("data"));
        write("port " + port(), "dir data", "cluster-enabled yes", "cluster-config-file " + nodes, "save \"\"");
        String id = "";
        for (int run = 0; run < 2; run++) {
            try (ForkedServer server =
                    ForkedServer.start(directory, "redis.conf").awaitLine(READY)) {
                assertThat(Files.readString(nodes)).startsWith(id).contains(" myself,master ");
                id = Files.readString(nodes).substring(0, 40);
                assertThat(server.process.isAlive()).isTrue();
            }
        }
    }

    @Test
    void shouldRejectUnknownDirective() throws Exception {
        write("port 7000", "", "maxclinets 7");
        try (ForkedServer server = ForkedServer.start(directory, "redis.conf")) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.printed)
                    .contains("Reading the configuration file, at line 3", ">>> 'maxclinets 7'")
                    .anyMatch(line -> line.contains("did you mean maxclients?"));
        }
    }

    @Tag("slow")
    @Test
    void shouldLoadAclFileFromAnotherDirectory() throws Exception {
        int port = port();
        Path users = Files.createDirectory(directory.resolve("etc")).resolve("users.acl");
        try (ForkedServer server =
                ForkedServer.start(directory, "--port", Integer.toString(port), "--aclfile", users.toString())) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.printed)
                    .last()
                    .asString()
                    .endsWith("# Aborting Redis startup because of ACL errors: Error loading ACLs, opening file '"
                            + users + "': No such file or directory");
        }
        Files.writeString(users, "user alice on nopass ~\u00ab* +@all\n", StandardCharsets.ISO_8859_1);
        try (ForkedServer server = ForkedServer.start(
                                directory, "--port", Integer.toString(port), "--aclfile", "etc/users.acl")
                        .awaitLine(READY);
                Jedis jedis = ForkedServer.client(port)) {
            assertThat(jedis.aclUsers()).containsExactly("alice", "default");
            jedis.aclSetUser("bob", "on");
            assertThat(jedis.aclSave()).isEqualTo("OK");
            assertThat(users)
                    .content(StandardCharsets.ISO_8859_1)
                    .contains("user alice on nopass", " ~\u00ab* ", "user bob on");
            assertThat(server.process.isAlive()).isTrue();
        }
    }

    @Tag("slow")
    @Test
    void shouldRejectRenameOfUnknownCommand() throws Exception {
        write("port " + port(), "rename-command CONFIG \"\"", "rename-command nosuch x");
        try (ForkedServer server = ForkedServer.start(directory, "redis.conf")) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.printed)
                    .containsSequence(
                            "Reading the configuration file, at line 3",
                            ">>> 'rename-command nosuch x'",
                            "No such command in rename-command");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldServeInBackgroundWhenDaemonized() throws Exception {
        int port = port();
        write("port " + port, "daemonize yes", "pidfile daemon.pid", "logfile redis.log");
        try (ForkedServer parent = ForkedServer.start(directory, "redis.conf")) {
            assertThat(parent.awaitExit()).as(String.join("\n", parent.printed)).isZero();
            long pid = Long.parseLong(
                    Files.readString(directory.resolve("daemon.pid")).strip());
            ProcessHandle daemon = ProcessHandle.of(pid).orElseThrow();
            try (Jedis jedis = ForkedServer.client(port)) {
                assertThat(jedis.ping()).isEqualTo("PONG"); // immediately, because the parent waited for the daemon
            } finally {
                daemon.destroy();
            }
            ProcessExit.await(daemon);
            assertThat(directory.resolve("daemon.pid")).doesNotExist();
        }
    }

    @Tag("slow")
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldPassStandardInputToDaemon() throws Exception {
        int port = port();
        try (ForkedServer parent = ForkedServer.start(
                directory, "--port", "" + port, "--daemonize", "yes", "--pidfile", "daemon.pid", "-")) {
            try (OutputStream stdin = parent.process.getOutputStream()) {
                stdin.write("requirepass secret\nport 1".getBytes(StandardCharsets.UTF_8)); // options take precedence
            }
            assertThat(parent.awaitExit()).as(String.join("\n", parent.printed)).isZero();
            long pid = Long.parseLong(
                    Files.readString(directory.resolve("daemon.pid")).strip());
            ProcessHandle daemon = ProcessHandle.of(pid).orElseThrow();
            try (Jedis jedis = ForkedServer.client(port)) {
                assertThatThrownBy(jedis::ping).hasMessageStartingWith("NOAUTH");
                assertThat(jedis.auth("secret")).isEqualTo("OK");
            } finally {
                daemon.destroy();
            }
            ProcessExit.await(daemon);
        }
    }

    @Tag("slow")
    @Test
    void shouldReportPortInUse() throws Exception {
        try (java.net.ServerSocket taken = new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            try (ForkedServer server = ForkedServer.start(directory, "--port", port, "--bind", "127.0.0.1")) {
                assertThat(server.awaitExit()).isEqualTo(1);
                assertThat(server.printed).last().asString().contains(port).contains("Address already in use");
            }
        }
    }
}
