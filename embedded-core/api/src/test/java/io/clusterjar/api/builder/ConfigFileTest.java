package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.Precondition;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments that are configured by the user's files. Files that name addresses run in virtual time. */
class ConfigFileTest {
    @TempDir
    Path directory;

    private Path write(String name, String... lines) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, List.of(lines));
    }

    private static Object parameter(ClusterNode node, String name) {
        return ((List<?>) node.execute("CONFIG", "GET", name)).get(1);
    }

    private static void assertReplicates(RedisDeployment redis) {
        redis.node(0).client().set("k", "v");
        redis.await()
                .until(
                        "the replica has the key",
                        () -> redis.node(1).execute("DBSIZE").equals(1L));
    }

    @Test
    void shouldStartWhenTheFilesAreThoseOfTheInstalledPackages() {
        Path redisConf = Path.of("/etc/redis/redis.conf");
        Path sentinelConf = Path.of("/etc/redis/sentinel.conf");
        Precondition.require(
                Files.isReadable(redisConf) && Files.isReadable(sentinelConf),
                "the files in /etc/redis are not readable");
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .replicas(1)
                        .configFile(redisConf)
                        .startStepped(1);
                EmbeddedSentinel redis = EmbeddedSentinel.builder()
                        .configFile(redisConf)
                        .configFile(sentinelConf)
                        .startStepped(1)) {
            cluster.client().set("k", "v");
            assertReplicates(redis);
            assertThat(parameter(cluster.node(0), "repl-diskless-sync-delay")).isEqualTo("0");
            assertThat(cluster.overriddenDirectives()).anyMatch(line -> line.contains("dir /var/lib/redis"));
            assertThat(redis.overriddenDirectives()).anyMatch(line -> line.contains("port 26379"));
        }
    }

    @Test
    void shouldApplyBehaviourAndOverrideDeploymentWhenTheFileIsFromProduction() throws IOException {
        Path log = directory.resolve("redis.log");
        write("conf.d/10-memory.conf", "maxmemory 1gb", "maxmemory-policy allkeys-lru");
        write("conf.d/20-memory.conf", "maxmemory 2gb");
        Path file = write(
                "redis.conf",
                "port 7000",
                "cluster-enabled no",
                "replicaof 127.0.0.1 1",
                "logfile '" + log + "'",
                "activedefrag yes",
                "requirepass \"s3 cret\"",
                "save 900 1",
                "save 60 100",
                "rename-command FLUSHALL \"\"",
                "rename-command KEYS \"\"",
                "timeout 5",
                "include /no/such/redis/conf.d/*.conf");
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("timeout", "7")
                .config("masterauth", "s3 cret")
                .config("rename-command", "KEYS LISTKEYS")
                .configFile(file)
                .replicas(1)
                .startStepped(1)) {
            assertReplicates(redis);
            redis.reset();
            assertReplicates(redis);
            assertThat(redis.password()).isEqualTo("s3 cret");
            assertThat(parameter(redis.node(1), "maxmemory")).isEqualTo("2147483648");
            assertThat(parameter(redis.node(0), "save")).isEqualTo("900 1 60 100");
            assertThat(parameter(redis.node(0), "timeout")).isEqualTo("7");
            assertThat(redis.node(0).execute("LISTKEYS", "*")).isEqualTo(List.of("k"));
            assertThat(redis.overriddenDirectives())
                    .hasSize(7)
                    .startsWith(file + ":1: port 7000 (the deployment assigns the ports)");
        }
        assertThat(log).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "maxmemory lots | argument must be a memory value",
                "maxmemroy 1 | did you mean maxmemory?",
                "availability-zone a | It exists in valkey-8.1, valkey-9.1; select one with version(..)",
                "loadmodule /x/json.so | config(\"loadmodule\", \"\")",
                "include redis.conf | include cycle",
                "include other.conf | No such file",
                "aclfile /no/such/users.acl | aclFile(..)",
                "sentinel monitor a 127.0.0.1 1 1 | use EmbeddedSentinel",
                "requirepass \"secret | Unbalanced quotes"
            })
    void shouldNameFileLineAndCauseWhenALineIsInvalid(String line, String cause) throws IOException {
        Path file = write("redis.conf", "# comment", line);
        assertThatIllegalArgumentException()
                .isThrownBy(
                        EmbeddedRedis.builder().version(ServerVersion.REDIS_7_2).configFile(file)::spec)
                .withMessageStartingWith(file + ":2: ")
                .withMessageContaining(cause)
                .withMessageNotContaining("secret");
    }

    @Test
    void shouldNameTheFileWhenItIsMissing() {
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedRedis.builder().configFile("classpath:none.conf")::spec)
                .withMessage("Cannot read classpath:none.conf: No such resource on the class path");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "redis.conf | user a on | user b >secret +nosuch | Unknown command",
                "redis.conf | user a on | user b bogus | Syntax error",
                "redis.conf | user a on | user a off | defined twice",
                "redis.conf | rename-command KEYS a | rename-command NOSUCH secret | No such command",
                "redis.conf | rename-command KEYS secret | rename-command KEYS secret | No such command",
                "redis.conf | user a on | rename-command KEYS GET | already exists",
                "sentinel.conf | user a on | user b +nosuch | Unknown command",
                "sentinel.conf | user a on | rename-command NOSUCH secret | No such command",
                "users.acl | user a on | user b >secret +nosuch | Unknown command",
                "users.acl | user a on | user b (+get | Unmatched parenthesis",
                "users.acl | user a on | user a off | defined twice",
                "users.acl | user a on | usr b >secret | must start with"
            })
    void shouldNameFileAndLineWhenAUserOrRenameIsInvalid(String name, String valid, String invalid, String cause)
            throws IOException {
        Path file = write(name, valid, "", invalid);
        EmbeddedSentinelBuilder builder = name.endsWith(".acl")
                ? EmbeddedSentinel.builder().aclFile(file)
                : EmbeddedSentinel.builder().configFile(file);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.startStepped(1))
                .withMessageStartingWith(file + ":3: ")
                .withMessageContaining(cause)
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-1/dump.rdb", "node-1", "node-12/appendonlydir", "x/../node-1/appendonlydir/a.aof"})
    void shouldRefuseInitialDataWhenItIsInTheDirectoryOfANode(String name) {
        Path file = directory.resolve(name);
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedRedis.builder().initialData(file).directory(directory)::spec)
                .withMessageStartingWith("initialData=" + file.normalize() + " is in the directory of a node");
        assertThat(EmbeddedRedis.builder()
                        .initialData(directory.resolve("seed").resolve(name))
                        .directory(directory)
                        .spec())
                .isNotNull();
    }

    @Test
    void shouldSkipModulesAndAcceptParametersWhenTheBuilderSaysSo() throws IOException {
        Path file = write("valkey.conf", "loadmodule /x/json.so", "availability-zone a", "primaryauth x");
        assertThat(EmbeddedRedis.builder()
                        .configFile(file)
                        .config("loadmodule", "")
                        .version(ServerVersion.VALKEY_9_1)
                        .spec())
                .asString()
                .contains("availability-zone=a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldGiveTheSameSpecWhenFilesHaveABomAndCrLf(String charset) throws IOException {
        Path file = write("redis.conf", "hz 20", "aclfile users.acl");
        Path acl = write("users.acl", "user default off", "user app on >pässword ~* +@all");
        DeploymentSpec clean = EmbeddedRedis.builder().configFile(file).spec();
        for (Path each : List.of(file, acl)) {
            Files.writeString(
                    each, "\uFEFF" + Files.readString(each).replaceAll("\r?\n", "\r\n"), Charset.forName(charset));
        }
        assertThat(EmbeddedRedis.builder().configFile(file).spec()).isEqualTo(clean);
        write("users.acl", "user default off");
        assertThat(EmbeddedRedis.builder().configFile(file).spec()).isNotEqualTo(clean);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user default off",
                "user default on >secret ~* &* +@all",
                "user default on >secret ~* &* +@all -psync -sync",
                "user default on nopass -@all +ping",
                "user default on #2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b ~* &* +@all",
                ""
            })
    void shouldKeepWorkingAndNeverWriteTheFileWhenAnAclFileDefinesTheDefaultUser(String line) throws IOException {
        Path file = write("users.acl", line, "user app on >pw ~cart:* &* +@all");
        byte[] before = Files.readAllBytes(file);
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().aclFile(file).startStepped(1)) {
            assertReplicates(redis);
            redis.node(1).execute("ACL", "SETUSER", "extra");
            redis.node(1).execute("ACL", "SAVE");
            assertThatThrownBy(() -> redis.node(1).execute("CONFIG", "REWRITE"))
                    .hasMessageContaining("without a config file");
            redis.node(0).crash();
            redis.await().fastForward().masterNamed("mymaster").isNot(redis.node(0));
            redis.node(0).restart();
            assertThat(redis.node(0).execute("ACL", "GETUSER", "app")).isNotNull();
            redis.reset();
            assertReplicates(redis);
            assertThat(redis.node(1).execute("ACL", "GETUSER", "extra")).isNull();
        }
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void shouldSelectTheUserWhenAPasswordIsSet() throws IOException {
        Path file = write("users.acl", "user default off", "user app on >pw ~* +@all");
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).aclFile(file).password("pw").startStepped(1)) {
            assertReplicates(redis);
            assertThat(redis.username()).isEqualTo("app");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedRedis.builder().aclFile(file).password("other")::spec)
                .withMessageContaining("not that of an enabled user in " + file);
    }

    @Test
    void shouldTakeNamesAndOptionsButNoStateWhenTheFileIsASentinelConf() throws IOException {
        Path sentinelConf = write(
                "s.conf",
                "requirepass other",
                "sentinel auth-pass orders pw",
                "sentinel down-after-milliseconds carts 4000",
                "sentinel monitor carts 127.0.0.1 1 3",
                "sentinel monitor orders 127.0.0.1 2 1",
                "sentinel auth-pass carts pw",
                "sentinel failover-timeout carts 9000",
                "sentinel notification-script carts /no/such/script",
                "sentinel known-replica carts 127.0.0.1 3");
        EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder()
                .failoverTimeout(Duration.ofSeconds(20))
                .configFile(sentinelConf)
                .configFile(write("redis.conf", "requirepass pw", "masterauth pw"))
                .runScripts();
        assertThat(builder.spec().nodeTimeout()).hasSeconds(4);
        assertThat(builder.spec().failoverTimeout()).contains(Duration.ofSeconds(20));
        try (EmbeddedSentinel redis = builder.startStepped(1)) {
            assertThat(redis.masterNames()).containsExactly("carts", "orders");
            assertThat(redis.sentinels().get(0).execute("SENTINEL", "MASTER", "orders"))
                    .asString()
                    .containsPattern("quorum(, |=)1");
            assertThat(redis.overriddenDirectives()).hasSize(5);
            redis.node(0).crash();
            redis.await().fastForward().masterOf("carts").isNot(redis.node(0));
        }
    }

    @Test
    void shouldAskForTlsWhenTheCertificatesOfATlsOnlyFileAreMissing() throws IOException {
        Path file = write("redis.conf", "port 0", "tls-port 6379", "tls-cert-file /no/such/redis.crt");
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().configFile(file);
        assertThatIllegalArgumentException().isThrownBy(builder::spec).withMessageContaining("use tls() or --tls");
        try (EmbeddedRedis redis = builder.tls().start()) {
            assertThat(redis.tls().isGenerated()).isTrue();
            assertThat(parameter(redis.node(0), "tls-auth-clients")).isEqualTo("yes");
        }
    }

    @Test
    void shouldReadIncludesAndCertificatesWhenTheyAreInAJar() throws IOException {
        Path jar = directory.resolve("files.jar");
        try (EmbeddedRedis issuer = EmbeddedRedis.builder().tls().start();
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            Map<String, String> entries = Map.of(
                    "prod/redis.conf",
                    "port 0\ntls-port 6379\ninclude d/*.conf",
                    "prod/d/",
                    "",
                    "prod/d/tls.conf",
                    "tls-cert-file /no/such/c.pem\ntls-key-file ../k.pem\ntls-ca-cert-file ca.pem",
                    "prod/c.pem",
                    Files.readString(issuer.tls().clientCertificate()),
                    "prod/k.pem",
                    Files.readString(issuer.tls().clientKey()),
                    "prod/ca.pem",
                    Files.readString(issuer.tls().caCertificate()));
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, original)) {
            Thread.currentThread().setContextClassLoader(loader);
            Path copy;
            try (EmbeddedRedis redis = EmbeddedRedis.builder()
                    .configFile("classpath:/prod/redis.conf")
                    .start()) {
                assertThat(redis.usesTls()).isTrue();
                assertThat(redis.tls().isGenerated()).isFalse();
                copy = redis.tls().clientKey();
                assertThat(copy).exists();
            }
            assertThat(copy).doesNotExist();
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }
}
