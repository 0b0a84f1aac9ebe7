package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerNode;
import io.clusterjar.internal.settings.StartChecks;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that a file in the working directory or in {@code directory(..)} is either loaded or reported. */
class UserFilesTest {
    private static final String LOCKED = "user default off\nuser app on >pw ~* &* +@all\n";

    private final Logger logger = Logger.getLogger(StartChecks.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private Path projectFile;
    private String name;

    @BeforeEach
    void createFileInWorkingDirectory() throws IOException {
        projectFile = Files.writeString(Files.createTempFile(Path.of("."), "project", ".tmp"), LOCKED);
        name = projectFile.getFileName().toString();
        logger.setFilter(record -> !warnings.add(record.getMessage()));
    }

    @AfterEach
    void deleteFile() throws IOException {
        logger.setFilter(null);
        Files.delete(projectFile);
    }

    private static String ping(ServerNode node) throws IOException {
        try (RespClient client = new RespClient(new Socket(node.host(), node.port()))) {
            return client.call("PING");
        }
    }

    @Test
    void shouldEnforceAclFileWhenItIsInWorkingDirectory() throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("aclfile", name).start()) {
            assertThat(ping(redis.initialMaster())).startsWith("-NOAUTH");
            redis.initialMaster().restartWithoutData();
            assertThat(ping(redis.initialMaster())).startsWith("-NOAUTH");
            redis.reset();
            assertThat(ping(redis.initialMaster())).startsWith("-NOAUTH");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldEnforceAclFileWhenItIsInDeploymentDirectory() throws IOException {
        Files.writeString(directory.resolve("users.acl"), LOCKED);
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .directory(directory)
                .config("aclfile", "users.acl")
                .start()) {
            assertThat(ping(redis.initialMaster())).startsWith("-NOAUTH");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldEnforceAclFileWhenItIsASentinelOption() throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .sentinels(1)
                .sentinelConfig("aclfile", name)
                .start()) {
            assertThat(ping(redis.sentinel(0))).startsWith("-NOAUTH");
            redis.reset();
            assertThat(ping(redis.sentinel(0))).startsWith("-NOAUTH");
            assertThat(redis.sentinel(0).execute("ACL", "SAVE")).isEqualTo("OK");
        }
    }

    @Test
    void shouldReloadButNeverOverwriteAclFileWhenItIsShared() throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("aclfile", name).startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            Files.writeString(projectFile, "user edited on\n");
            node.execute("ACL", "LOAD");
            node.execute("ACL", "SETUSER", "saved");
            node.execute("ACL", "SAVE");

            node.restart();

            assertThat(node.execute("ACL", "USERS")).isEqualTo(List.of("default", "edited", "saved"));
            assertThat(projectFile).hasContent("user edited on");
            redis.reset();
            assertThat(node.execute("ACL", "USERS")).isEqualTo(List.of("default", "edited"));
        }
    }

    @Test
    void shouldLoadAclFileWhenEngineIsProcess() throws IOException {
        RealRedis.require(RealServer.REDIS_7_0);
        Files.writeString(projectFile, "user app on\n");
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .engine(NodeEngine.PROCESS)
                .config("aclfile", name)
                .start()) {
            assertThat(redis.initialMaster().execute("ACL", "USERS")).isEqualTo(List.of("app", "default"));
        }
    }

    @Test
    void shouldRefuseToStartWhenAclFileLocksOutReplicas() {
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(1).config("aclfile", name);
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("masterauth is empty");

        try (EmbeddedRedis redis =
                builder.config("masteruser", "app").config("masterauth", "pw").startStepped(1)) {
            assertThat(redis.node(1).isLinkedTo(redis.initialMaster())).isTrue();
        }
    }

    @Test
    void shouldWarnOnceWhenAclFileExistsNowhere() {
        EmbeddedRedis.builder()
                .replicas(2)
                .config("aclfile", "missing.acl")
                .startStepped(1)
                .close();

        assertThat(warnings).singleElement().asString().contains("aclfile=missing.acl was not found", "ACL SAVE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dump.rdb", "other.rdb", "seed.bin", "appendonlydir", "appendonly.aof", "nodes.conf"})
    void shouldWarnWhenDataFileIsDirectlyInDirectory(String file) throws IOException {
        Files.createFile(directory.resolve(file));

        EmbeddedRedis.builder()
                .directory(directory)
                .config("dbfilename", "seed.bin")
                .startStepped(1)
                .close();

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains(directory.resolve(file) + " is ignored")
                .contains("move it to " + directory.resolve("node-1").resolve(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis.conf", "sentinel.conf", "users.acl"})
    void shouldWarnWhenConfigurationFileIsDirectlyInDirectory(String file) throws IOException {
        Files.createFile(directory.resolve(file));

        EmbeddedRedis.builder().directory(directory).startStepped(1).close();

        assertThat(warnings).singleElement().asString().contains(file + " is ignored", "config(");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dbfilename", "appenddirname", "appendfilename", "cluster-config-file"})
    void shouldWarnWhenParameterNamesFileInWorkingDirectory(String parameter) {
        EmbeddedRedis.builder().config(parameter, name).startStepped(1).close();

        assertThat(warnings).singleElement().asString().contains(parameter + "=" + name, "node-1/" + name);
    }

    @Test
    void shouldNotWarnWhenDirectoryIsOpenedAgain() {
        DeploymentSpec spec = EmbeddedSentinel.builder().directory(directory).spec();
        spec.startStepped(1).close();
        spec.startStepped(1).close();

        assertThat(warnings).isEmpty();
    }
}
