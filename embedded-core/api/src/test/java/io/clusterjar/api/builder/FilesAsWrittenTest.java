package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Logins, permissions, command names and TLS between servers are those of the loaded files. A semicolon separates the
 * lines of a file, and the lines of sentinel.conf start at 3. Every secret contains "hush".
 */
class FilesAsWrittenTest {
    private static final String LOGIN = "requirepass hush;masterauth hush";
    private static final String AUTH_PASS = "sentinel auth-pass shop hush";
    private static final String TLS = "port 0;tls-port 6379";
    private static final String SENTINEL_TLS = "tls-port 26379;tls-replication yes";
    private static final String USERS = "user default off;user app on >hush-app ~* +@all -@admin;"
            + "user copy on >hush-copy +psync +replconf +ping;user watch on >hush-watch &* +@all";
    private static final String REPLICA_LOGIN = "masteruser copy;masterauth hush-copy";
    private static final String SENTINEL_LOGIN = "sentinel auth-user shop watch;sentinel auth-pass shop hush-watch";
    private static final String OPEN = "user default on nopass ~* &* +@all";
    private static final String REPLICA = "replicaof 127.0.0.1 6379;";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requirepass hush | redis.conf:1: requirepass | config(\"masterauth\", ..)",
                "requirepass hush;masterauth hush-old | redis.conf:2: masterauth | config(\"masterauth\", ..)",
                "masterauth hush | redis.conf:1: masterauth | password(..)",
                "user default on nopass ~* +@read | redis.conf:1: user default | masteruser",
                LOGIN + ";user default on >hush ~* +@all -@admin | redis.conf:3: user default | PSYNC",
                USERS + ";masteruser copy | redis.conf:5: masteruser | config(\"masterauth\", ..)",
                LOGIN + ";rename-command AUTH hush2 | redis.conf:3: rename-command AUTH | Do not rename",
                TLS + ";tls-cluster yes | redis.conf:1: port 0 | config(\"tls-replication\", \"yes\")",
                "tls-replication yes | redis.conf:1: tls-replication | tls()"
            })
    void shouldRefuseEveryTopologyWhenTheFileCannotReplicate(String lines, String line, String advice)
            throws IOException {
        Path file = write("redis.conf", lines);

        assertRefused(EmbeddedRedis.builder().replicas(1).configFile(file), line, advice);
        assertRefused(EmbeddedCluster.builder().replicas(1).configFile(file), line, advice);
        assertRefused(EmbeddedSentinel.builder().configFile(file), line, advice);
        EmbeddedRedis.builder().configFile(file).startStepped(1).close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                LOGIN + " | | redis.conf:1: requirepass | sentinelConfig(\"auth-pass\", ..)",
                LOGIN + " | " + AUTH_PASS + "-old | sentinel.conf:3: sentinel auth-pass | WRONGPASS",
                USERS + ";" + REPLICA_LOGIN + " | | redis.conf:1: user default | sentinel auth-user",
                "user default on nopass ~* +@all | | redis.conf:1: user default | PUBLISH __sentinel__:hello",
                OPEN + " -subscribe | | redis.conf:1: user default | SUBSCRIBE __sentinel__:hello",
                OPEN + " -replconf | | redis.conf:1: user default | REPLCONF",
                "replica-priority 0 | | redis.conf:1: replica-priority 0 | no replica is ever promoted",
                "rename-command SUBSCRIBE s | sentinel rename-command shop SUBSCRIBE s | redis.conf:1: | SUBSCRIBE",
                "hz 10 | sentinel monitor stock 127.0.0.1 6380 4 | sentinel.conf:3: | quorum=4",
                OPEN + " -publish | | redis.conf:1: user default | PUBLISH __sentinel__:hello",
                OPEN + " -slaveof | | redis.conf:1: user default | SLAVEOF",
                OPEN + " -client | | redis.conf:1: user default | CLIENT KILL",
                "rename-command CONFIG hush | | redis.conf:1: rename-command CONFIG | sentinel rename-command",
                "rename-command CONFIG \"\" | | redis.conf:1: rename-command CONFIG | Sentinel needs CONFIG",
                "rename-command INFO hush | sentinel rename-command shop INFO hush2 | sentinel.conf:3: | needs INFO",
                "hz 10 | sentinel rename-command shop CLIENT ECHO | sentinel.conf:3: | needs CLIENT",
                "hz 10 | user default off | sentinel.conf:3: user default | sentinelConfig(\"sentinel-pass\", ..)",
                "hz 10 | " + OPEN + " -sentinel | sentinel.conf:3: user default | SENTINEL",
                TLS + ";tls-replication yes | | redis.conf:1: port 0 | sentinel.conf lacks tls-replication",
                "tls-port 6380;tls-replication yes | | redis.conf:2: tls-replication | sentinel.conf lacks",
                "tls-port 6380 | " + SENTINEL_TLS + " | sentinel.conf:4: tls-replication | redis.conf lacks",
                TLS + ";tls-replication yes | tls-replication yes | sentinel.conf:3: | no tls-port"
            })
    void shouldRefuseTheStartWhenSentinelsCannotFailOver(String nodes, String sentinels, String line, String advice)
            throws IOException {
        assertRefused(files(nodes, sentinels), line, advice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hz 10 | ",
                LOGIN + " | " + AUTH_PASS + ";requirepass hush2",
                LOGIN + ";user default on >hush ~* &* +@all -flushall | " + AUTH_PASS,
                USERS + ";" + REPLICA_LOGIN + " | " + SENTINEL_LOGIN,
                "rename-command CONFIG hush | sentinel rename-command shop config hush",
                "rename-command CONFIG \"\" | sentinel rename-command shop CONFIG ECHO",
                OPEN + " -multi -config | ",
                TLS + ";tls-replication yes | " + SENTINEL_TLS,
                "tls-port 6380 | ",
                "hz 10 | user default off;user peer on >hush +@all;sentinel sentinel-user peer;"
                        + "sentinel sentinel-pass hush"
            })
    void shouldFailOverWhenTheFilesAreComplete(String nodes, String sentinels) throws IOException {
        failOver(files(nodes, sentinels));
    }

    @Test
    void shouldRefuseAClusterWhenOnlyItsFileForbidsAFailover() throws IOException {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder()
                .replicas(1)
                .configFile(write("redis.conf", "cluster-replica-no-failover yes"));

        assertRefused(builder, "redis.conf:1: ", "config(\"cluster-replica-no-failover\", ..)");
        builder.config("cluster-replica-no-failover", "yes").startStepped(1).close();
    }

    @Test
    void shouldFailOverWhenOptionsStateWhatProductionPassesElsewhere() throws IOException {
        failOver(files("requirepass hush", "").config("masterauth", "hush").sentinelConfig("auth-pass", "hush"));
        failOver(files(USERS + ";masteruser copy", "sentinel auth-user shop watch")
                .config("masterauth", "hush-copy")
                .password("hush-app")
                .sentinelConfig("auth-pass", "hush-watch"));
        failOver(files(TLS, SENTINEL_TLS).config("tls-replication", "yes"));
        assertRefused(files("hz 10", AUTH_PASS).config("requirepass", "hush"), "NOAUTH", "masterauth");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hz 10 | | test",
                "requirepass hush | | hush",
                LOGIN + " | " + AUTH_PASS + " | test",
                "masterauth hush | " + AUTH_PASS + " | test",
                LOGIN + ";user default on >hush ~* &* +@all | " + AUTH_PASS + " | test",
                OPEN + " | | test"
            })
    void shouldFailOverWhenPasswordSuppliesOrReplacesOnePassword(String nodes, String sentinels, String password)
            throws IOException {
        EmbeddedSentinelBuilder builder = files(nodes, sentinels).password(password);

        failOver(builder);
        try (EmbeddedSentinel redis = builder.startStepped(1)) {
            assertThat(redis.password()).isEqualTo(password);
            assertThatThrownBy(() -> redis.node(0).client().execute("AUTH", "other"))
                    .hasMessageContaining("WRONGPASS");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requirepass hush | " + AUTH_PASS + " | test | Add masterauth",
                "requirepass hush;masterauth hush-old | " + AUTH_PASS + " | test | redis.conf:2: masterauth",
                LOGIN + " | " + AUTH_PASS + "-old | hush | sentinel.conf:3: sentinel auth-pass",
                LOGIN + " | | test | Add sentinel auth-pass",
                "masterauth hush | " + AUTH_PASS + "-old | test | sentinel.conf:3: sentinel auth-pass",
                "user default on >hush ~* &* +@all | " + AUTH_PASS + " | hush | Add masterauth",
                USERS + " | " + SENTINEL_LOGIN + " | hush-app | Add masterauth",
                USERS + " -slaveof;" + REPLICA_LOGIN + " | " + SENTINEL_LOGIN + " | hush-app | user watch"
            })
    void shouldRefuseTheStartWhenPasswordWouldHideAMistake(String nodes, String sentinels, String password, String text)
            throws IOException {
        assertRefused(files(nodes, sentinels).password(password), text);
    }

    @Test
    void shouldChangeNothingElseWhenPasswordSelectsAUser() throws IOException {
        EmbeddedSentinelBuilder builder = files(REPLICA_LOGIN, SENTINEL_LOGIN)
                .aclFile(write("users.acl", USERS))
                .password("hush-app");

        try (EmbeddedSentinel redis = builder.startStepped(1)) {
            assertThat(redis.username()).isEqualTo("app");
            assertThat(parameter(redis.node(1), "masteruser")).isEqualTo("copy");
            assertThat(parameter(redis.node(1), "requirepass")).isEqualTo("");
            assertThat(redis.node(0).execute("ACL", "USERS")).isEqualTo(List.of("app", "copy", "default", "watch"));
            assertThat(redis.overriddenDirectives()).singleElement().asString().contains("sentinel monitor");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hush", "test"})
    void shouldKeepThePermissionsOfTheDefaultUserWhenPasswordIsSet(String password) throws IOException {
        Path file = write("redis.conf", "user default on >hush ~cart:* +@all");

        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().configFile(file).password(password).startStepped(1)) {
            redis.client().set("cart:1", "book");
            assertThatThrownBy(() -> redis.client().set("order:1", "book")).hasMessageContaining("NOPERM");
        }
    }

    @Test
    void shouldRefuseProtectedModeWhenTheServersUseOtherAddresses() throws IOException {
        String remote = "sentinel monitor stock 192.0.2.1 6379 2;";
        String on = "protected-mode yes";

        assertRefused(files(on, remote), "redis.conf:1: protected-mode yes", "sentinel.conf:3:", "password(..)");
        assertRefused(files("hz 10", remote + on), "sentinel.conf:4: protected-mode yes", "sentinelConfig(");
        starts(files(on, on));
        starts(files(on, remote).password("hush"));
        starts(files(on, remote).config("protected-mode", "no"));
        starts(files("hz 10", remote + on).sentinelConfig("requirepass", "hush"));

        Path replica = write("replica.conf", "replicaof redis-master 6379;" + on);
        Path master = write("master.conf", on);
        assertRefused(EmbeddedRedis.builder().replicas(1).configFile(master).configFile(replica), "master.conf:1:");
        write("master.conf", "hz 10");
        starts(EmbeddedRedis.builder().replicas(1).configFile(master).configFile(replica));
    }

    @Test
    void shouldTakeAFileForAReplicaWhenAFileWithReplicaofIncludesIt() throws IOException {
        write("replica.conf", LOGIN);
        Path replica = write("command-line.conf", REPLICA + "include replica.conf");

        assertRefused(files("requirepass hush", AUTH_PASS).configFile(replica), "After a failover", "masterauth");
    }

    @Test
    void shouldStartWithTheAdvisedOptionsWhenNodesWithBothPortsLackTlsReplication() throws IOException {
        assertRefused(files("tls-port 6380", SENTINEL_TLS), "config(\"tls-replication\", \"yes\") and tls()");

        assertThatCode(files("tls-port 6380", SENTINEL_TLS)
                        .config("tls-replication", "yes")
                        .tls()::spec)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldRefuseAnAclFileAloneWhenNoneOfItsUsersSuffices() throws IOException {
        String app = "user default off;user app on >hush-app ~* &* +@all -@admin";
        Path forClients = write("clients.acl", app + ";user old off >hush-old +@all");
        Path forReplicas = write("replicas.acl", app + ";user copy on >hush-copy +psync +replconf");

        assertRefused(EmbeddedRedis.builder().replicas(1).aclFile(forClients), "clients.acl", "+psync");
        assertRefused(EmbeddedCluster.builder().replicas(1).aclFile(forClients), "clients.acl", "+psync");
        assertRefused(withoutFiles().aclFile(forReplicas), "replicas.acl", "SLAVEOF");
        starts(EmbeddedCluster.builder().replicas(0).aclFile(forClients));
        starts(EmbeddedCluster.builder().replicas(1).aclFile(forReplicas));
    }

    @Test
    void shouldIgnoreRequirepassWhenAnAclFileLacksTheDefaultUser() throws IOException {
        Path acl = write("users.acl", "user app on >hush-app");

        assertRefused(files(LOGIN, AUTH_PASS).aclFile(acl), "redis.conf:2: masterauth", "user default");
    }

    @Test
    void shouldSupplyALoginWhenItsFileIsNotLoaded() throws IOException {
        failOver(withoutFiles().aclFile(write("users.acl", USERS)).password("hush-app"));
        failOver(withoutFiles().configFile(write("redis.conf", USERS + ";" + REPLICA_LOGIN)));
        failOver(withoutFiles().configFile(write("redis.conf", LOGIN + ";rename-command CONFIG hush")));
        failOver(withoutFiles().configFile(sentinelFile("")).password("hush"));
    }

    @Test
    void shouldUseTheNamesOfTheNodesWhenTheirFileDoesNotDetermineThem() throws IOException {
        String rename = "sentinel rename-command shop CONFIG hush";

        failOver(files("rename-command CONFIG hush", rename).config("rename-command", "CONFIG other"));
        failOver(EmbeddedSentinel.builder().configFile(sentinelFile(rename)));
    }

    @Test
    void shouldCheckEachMasterWhenTheFileHasSeveral() throws IOException {
        assertRefused(files(LOGIN, AUTH_PASS + ";sentinel monitor stock 127.0.0.1 6380 2"), "cannot monitor node-2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requirepass hush | " + LOGIN + " | Add masterauth to | master.conf",
                LOGIN + " | requirepass hush | Add masterauth to | replica.conf",
                LOGIN + ";rename-command CONFIG hush | " + LOGIN + " | Sentinel needs CONFIG | master.conf:3",
                LOGIN + ";" + TLS + " | " + LOGIN + ";tls-replication yes;" + TLS + " | tls-replication | master.conf"
            })
    void shouldRefuseTheStartWhenOneOfTwoFilesLacksALine(String master, String replica, String text, String file)
            throws IOException {
        Path first = write("master.conf", master);
        Path second = write("replica.conf", REPLICA + replica);
        Path sentinels = sentinelFile(AUTH_PASS);

        assertRefused(withoutFiles().configFile(first).configFile(second).configFile(sentinels), text, file);
        assertRefused(withoutFiles().configFile(second).configFile(first).configFile(sentinels), text, file);
    }

    @Test
    void shouldGiveEachNodeItsFileWhenAMastersAndAReplicasAreLoaded() throws IOException {
        String common = "requirepass hush;rename-command FLUSHALL \"\";user app on >hush-app ~* +get;";
        DeploymentSpec spec = EmbeddedRedis.builder()
                .replicas(2)
                .configFile(write("master.conf", common + "hz 20"))
                .configFile(write("replica.conf", REPLICA + common + "masterauth hush"))
                .configFile(write("test.conf", "timeout 7"))
                .spec();

        spec.resized(1, 1).startStepped(1).close();
        try (RedisDeployment redis = spec.startStepped(1)) {
            redis.reset();
            assertReplicates(redis);
            assertThat(redis.nodes()).extracting(node -> parameter(node, "hz")).containsExactly("20", "10", "10");
            assertThat(redis.nodes())
                    .extracting(node -> parameter(node, "timeout"))
                    .containsOnly("7");
            assertThat(parameter(redis.node(0), "masterauth")).isEqualTo("");
        }
    }

    @Test
    void shouldApplyTheLaterLineWhenTwoFilesHaveTheSameUserOrRename() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .configFile(write("base.conf", "rename-command KEYS a;rename-command FLUSHALL \"\";user app off"))
                .configFile(write("more.conf", "rename-command keys b;rename-command FLUSHALL \"\";user app on"))
                .startStepped(1)) {
            assertThat(redis.node(0).execute("b", "*")).isEqualTo(List.of());
            assertThat(redis.node(0).execute("ACL", "LIST")).asString().contains("user app on");
            assertThat(redis.overriddenDirectives()).hasSize(3).allMatch(line -> line.contains("base.conf"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {USERS + ";" + REPLICA_LOGIN + " | 1 | hush-app", "requirepass hush | 0 | test"})
    void shouldReshardAndResetWhenTheReplicasLoginCannotMoveKeys(String lines, int replicas, String password)
            throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(ServerVersion.REDIS_8_8)
                .replicas(replicas)
                .configFile(write("redis.conf", lines))
                .password(password)
                .startStepped(1)) {
            cluster.client().set("cart", "book");
            ClusterNode first = cluster.masterOf("cart");
            ClusterNode second = cluster.masters().get(cluster.masters().get(0) == first ? 1 : 0);
            cluster.reshard("cart").to(second);
            cluster.reshard("cart").atomically().to(first);
            assertThat(cluster.client().get("cart")).isEqualTo("book");
            cluster.reset();
            assertThat(cluster.client().get("cart")).isNull();
        }
    }

    @Test
    void shouldKeepItsLoginsWhenATestHasNoFiles() {
        failOver(withoutFiles().config("masterauth", "other").password("hush"));
        failOver(withoutFiles().config("requirepass", "hush"));
        failOver(withoutFiles()
                .password("hush")
                .config("user", "copy on >hush-copy +psync +replconf +ping")
                .config("masteruser", "copy")
                .config("masterauth", "hush-copy")
                .sentinelConfig("auth-pass", "hush"));
        failOver(withoutFiles()
                .config("user", "copy on >hush-copy +psync +replconf +ping")
                .config("masteruser", "copy")
                .config("masterauth", "hush-copy")
                .sentinelConfig("auth-pass", ""));
        failOver(withoutFiles().config("rename-command", "CONFIG hush"));
        failOver(withoutFiles().config("user", "app on >hush ~* &* +@all -config"));
        assertThatThrownBy(() -> failOver(withoutFiles().config("rename-command", "CONFIG \"\"")))
                .isInstanceOf(AwaitTimeoutException.class);
    }

    private static EmbeddedSentinelBuilder withoutFiles() {
        return EmbeddedSentinel.builder().masters("shop").downAfter(Duration.ofSeconds(2));
    }

    private EmbeddedSentinelBuilder files(String nodes, String sentinels) throws IOException {
        return EmbeddedSentinel.builder().configFile(write("redis.conf", nodes)).configFile(sentinelFile(sentinels));
    }

    private Path sentinelFile(String lines) throws IOException {
        return write(
                "sentinel.conf",
                "sentinel monitor shop 127.0.0.1 6379 2;sentinel down-after-milliseconds shop 2000;"
                        + (lines == null ? "" : lines));
    }

    /** Adds the certificates that Redis requires with TLS. Nodes in virtual time do not read them. */
    private Path write(String name, String lines) throws IOException {
        Files.writeString(directory.resolve("a.pem"), "");
        String all = lines.contains("tls-")
                ? lines + ";tls-cert-file a.pem;tls-key-file a.pem;tls-ca-cert-file a.pem"
                : lines;
        return Files.writeString(directory.resolve(name), all.replace(';', '\n') + "\n");
    }

    private static Object parameter(ClusterNode node, String name) {
        return ((List<?>) node.execute("CONFIG", "GET", name)).get(1);
    }

    private static void starts(DeploymentBuilder<?> builder) {
        assertThatCode(() -> builder.startStepped(1).close()).doesNotThrowAnyException();
    }

    private static void assertRefused(DeploymentBuilder<?> builder, String... texts) {
        assertThatThrownBy(() -> builder.startStepped(1).close())
                .isInstanceOfAny(StartFailedException.class, IllegalArgumentException.class)
                .hasMessageContainingAll(texts)
                .hasMessageNotContaining("hush");
    }

    private static void assertReplicates(RedisDeployment redis) {
        redis.node(0).client().set("k", "v");
        redis.await().replicated();
    }

    private static void failOver(EmbeddedSentinelBuilder builder) {
        try (EmbeddedSentinel redis = builder.startStepped(1)) {
            ClusterNode master = redis.masterNamed("shop");
            master.crash();
            redis.await().atMost(Duration.ofSeconds(30)).masterNamed("shop").isNot(master);
        }
    }
}
