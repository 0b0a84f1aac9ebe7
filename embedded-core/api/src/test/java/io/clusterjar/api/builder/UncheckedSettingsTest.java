package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.internal.settings.StartChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the warning for settings that the deployment supplies or replaces, and its advice. A semicolon separates the
 * lines of a file. Every secret contains "hush".
 */
class UncheckedSettingsTest {
    private static final String LOGIN = "requirepass hush;masterauth hush";
    private static final String TLS = "port 0;tls-port 6379";
    private static final String SENTINEL_TLS = "tls-port 26379;tls-replication yes;tls-cert-file a.crt";
    private static final String USERS = "user default off;user app on >hush-app ~* +@all -@admin;"
            + "user copy on >hush-copy +psync +replconf +ping;user watch on >hush-watch &* +@all";
    private static final String REPLICA_LOGIN = "masteruser copy;masterauth hush-copy";
    private static final String SENTINEL_LOGIN = "sentinel auth-user shop watch;sentinel auth-pass shop hush-watch";

    private final Logger logger = Logger.getLogger(StartChecks.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void captureWarnings() {
        logger.setFilter(this::capture);
    }

    private boolean capture(LogRecord record) {
        warnings.add(record.getMessage());
        return false;
    }

    @AfterEach
    void releaseLogger() {
        logger.setFilter(null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requirepass hush | sentinel auth-pass shop hush | redis.conf:1: requirepass | masterauth",
                "user default on nopass ~* +@read | | redis.conf:1: user default | masteruser",
                LOGIN + ";user default on >hush ~* +@all -@admin | | redis.conf:2: masterauth | masteruser",
                LOGIN + " | | redis.conf:1: requirepass | sentinel auth-pass",
                USERS + ";masteruser watch;masterauth hush-watch | | redis.conf:1: user default | sentinel auth-user",
                "rename-command CONFIG hush | | redis.conf:1: rename-command CONFIG | sentinel rename-command",
                "rename-command INFO hush | sentinel rename-command shop INFO hush2 | sentinel.conf:3: | same name",
                TLS + " | " + SENTINEL_TLS + " | redis.conf:1: port 0 | tls-replication yes",
                TLS + ";tls-replication yes | | redis.conf:1: port 0 | tls-replication yes, tls-port, tls-cert-file",
                "hz 10 | user default off | sentinel.conf:3: user default | sentinel sentinel-user"
            })
    void shouldWarnOnceWhenTheFilesLackASetting(String nodes, String sentinels, String line, String advice)
            throws IOException {
        assertThat(warningOf(files(nodes, sentinels))).contains(line, advice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hz 10 | ",
                LOGIN + " | sentinel auth-pass shop hush;requirepass hush2",
                LOGIN + ";user default on >hush ~* &* +@all -flushall | sentinel auth-pass shop hush",
                USERS + ";" + REPLICA_LOGIN + " | " + SENTINEL_LOGIN,
                "rename-command CONFIG hush;rename-command KEYS hush2 | sentinel rename-command shop config hush",
                TLS + ";tls-replication yes | " + SENTINEL_TLS,
                "tls-port 6380 | ",
                "hz 10 | user default off;user peer on >hush +@all;sentinel sentinel-user peer;"
                        + "sentinel sentinel-pass hush"
            })
    void shouldStaySilentWhenTheFilesAreComplete(String nodes, String sentinels) throws IOException {
        assertSilent(files(nodes, sentinels));
    }

    @Test
    void shouldStaySilentWhenPasswordReplacesAConsistentPassword() throws IOException {
        assertSilent(files(LOGIN, "sentinel auth-pass shop hush").password("test"));
        assertSilent(files(LOGIN + ";user default on >hush ~* &* +@all", "sentinel auth-pass shop hush")
                .password("test"));
        assertSilent(files("hz 10", "").password("test"));
    }

    @Test
    void shouldStaySilentWhenNoFileConfiguresTheLink() throws IOException {
        assertSilent(EmbeddedSentinel.builder().password("test").config("rename-command", "CONFIG other"));
        assertSilent(EmbeddedSentinel.builder().aclFile(write("users.acl", USERS)));
        assertSilent(EmbeddedSentinel.builder().configFile(write("redis.conf", LOGIN)));
        assertSilent(EmbeddedRedis.builder().configFile(write("redis.conf", "requirepass hush")));
    }

    @Test
    void shouldStaySilentWhenTheTestSetsTheMissingLogins() throws IOException {
        assertSilent(files("requirepass hush", "").config("masterauth", "hush").sentinelConfig("auth-pass", "hush"));
    }

    @Test
    void shouldNameTheMasterThatLacksALineWhenTheFileHasSeveral() throws IOException {
        String sentinels = "sentinel auth-pass shop hush;sentinel monitor stock 10.0.0.2 6379 2";

        assertThat(warningOf(files(LOGIN, sentinels)))
                .contains("master stock: ")
                .doesNotContain("master shop");
    }

    @Test
    void shouldNamePasswordWhenTheTestAlsoSetsTheLoginOfTheReplicas() throws IOException {
        assertThat(warningOf(
                        files(USERS + ";" + REPLICA_LOGIN, "sentinel auth-user shop copy;sentinel auth-pass shop hush")
                                .password("hush-app")
                                .config("masteruser", "watch")
                                .config("masterauth", "hush-watch")))
                .contains("password(..)");
    }

    @Test
    void shouldWarnWhenAClusterLacksTlsOnItsBus() throws IOException {
        assertThat(warningOf(EmbeddedCluster.builder().configFile(write("redis.conf", TLS + ";tls-replication yes"))))
                .contains("tls-cluster yes");
    }

    @Test
    void shouldWarnWhenTheAclFileDisablesRequirepassInRedis() throws IOException {
        Path acl = write("users.acl", "user app on >hush-app");

        assertThat(warningOf(EmbeddedRedis.builder()
                        .configFile(write("redis.conf", "requirepass hush"))
                        .aclFile(acl)))
                .contains("redis.conf:1: requirepass", "user default");
    }

    @Test
    void shouldCheckTheLoginWhenTheMissingLineIsAdded() throws IOException {
        assertRefused(files("requirepass hush;masterauth wrong", "sentinel auth-pass shop hush"), "cannot replicate");
        assertRefused(files(LOGIN, "sentinel auth-pass shop wrong"), "cannot monitor node");
        assertRefused(
                files(LOGIN + ";masteruser default;user default on >hush ~* +@all -@admin", ""), "cannot replicate");
        assertRefused(
                files("hz 10", "user default off;sentinel sentinel-user nobody;sentinel sentinel-pass hush"),
                "cannot monitor sentinel");
    }

    @Test
    void shouldRevealAWrongReplicaLoginWhenPasswordIsRemoved() throws IOException {
        String nodes = "requirepass hush;masterauth hush-old";
        String sentinels = "sentinel auth-pass shop hush";

        assertThat(warningOf(files(nodes, sentinels).password("hush-test")))
                .contains("redis.conf:2: masterauth", "without password(..)")
                .doesNotContain("auth-pass");
        assertThat(warningOf(files(nodes, sentinels).password("hush-old"))).contains("redis.conf:2: masterauth");
        assertRefused(files(nodes, sentinels), "cannot replicate");
    }

    @Test
    void shouldRevealAPowerlessSentinelLoginWhenPasswordIsRemoved() throws IOException {
        Path acl = write("users.acl", USERS + " -slaveof -replicaof");

        assertThat(warningOf(files(REPLICA_LOGIN, SENTINEL_LOGIN).aclFile(acl).password("hush-app")))
                .contains("redis.conf:1: masteruser", "sentinel.conf:3: sentinel auth-user", "without password(..)");
        assertNoFailover(files(REPLICA_LOGIN, SENTINEL_LOGIN).aclFile(acl));
    }

    @Test
    void shouldNameTheOptionWhenAnotherOneReplacesALoginOrUser() throws IOException {
        assertThat(warningOf(files(LOGIN, "sentinel auth-pass shop hush-old").config("requirepass", "hush")))
                .contains("sentinel.conf:3: sentinel auth-pass", "without config(\"requirepass\", ..)");
        assertThat(warningOf(files("user app on >hush +get", "").config("user", "app on >hush +@all")))
                .contains("redis.conf:1: user app", "without config(\"user\", ..)");
    }

    @Test
    void shouldRevealTheRulesOfTheDefaultUserWhenPasswordIsRemoved() throws IOException {
        Path file = write("redis.conf", "user default on >hush ~cart:* +@all");

        assertThat(warningOf(EmbeddedRedis.builder().configFile(file).password("hush")))
                .contains("redis.conf:1: user default", "without password(..)");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().configFile(file).startStepped(1)) {
            assertThatThrownBy(() -> redis.client().set("order:1", "book")).hasMessageContaining("NOPERM");
        }
    }

    @Test
    void shouldFailOverWhenTheSentinelsReplaceADisabledCommand() throws IOException {
        failOver(files("rename-command CONFIG \"\"", "sentinel rename-command shop CONFIG ECHO"));
    }

    @Test
    void shouldNotFailOverWhenTheSentinelsRenameACommandWrongly() throws IOException {
        assertNoFailover(files("rename-command CONFIG hush", "sentinel rename-command shop CONFIG wrong"));
    }

    @Test
    void shouldUseTheNamesOfTheNodesWhenTheirFileDoesNotDetermineThem() throws IOException {
        String rename = "sentinel rename-command shop CONFIG hush";

        failOver(files("rename-command CONFIG hush", rename).config("rename-command", "CONFIG other"));
        failOver(EmbeddedSentinel.builder().configFile(sentinelFile(rename)));
        failOver(files("hz 10", "sentinel rename-command shop CONFIG;sentinel rename-command other CONFIG hush"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldFailOverWhenTheBuilderFollowsTheManual() {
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
        assertNoFailover(withoutFiles().config("rename-command", "CONFIG \"\""));
    }

    private static EmbeddedSentinelBuilder withoutFiles() {
        return EmbeddedSentinel.builder().masters("shop").sentinelConfig("down-after-milliseconds", "2000");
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

    private Path write(String name, String lines) throws IOException {
        return Files.writeString(directory.resolve(name), lines.replace(';', '\n') + "\n");
    }

    private String warningOf(DeploymentBuilder<?> builder) {
        warnings.clear();
        builder.startStepped(1).close();
        assertThat(warnings).hasSize(1);
        assertThat(warnings.get(0)).contains("does not check").doesNotContain("hush");
        return warnings.get(0);
    }

    private void assertSilent(DeploymentBuilder<?> builder) {
        builder.startStepped(1).close();
        assertThat(warnings).isEmpty();
    }

    private static void assertRefused(EmbeddedSentinelBuilder builder, String reason) {
        assertThatThrownBy(() -> builder.startStepped(1).close()).hasMessageContaining(reason);
    }

    private static void assertNoFailover(EmbeddedSentinelBuilder builder) {
        assertThatThrownBy(() -> failOver(builder)).isInstanceOf(AwaitTimeoutException.class);
    }

    private static void failOver(EmbeddedSentinelBuilder builder) {
        try (EmbeddedSentinel redis = builder.startStepped(1)) {
            ClusterNode master = redis.masterNamed("shop");
            master.crash();
            redis.await().atMost(Duration.ofSeconds(30)).masterNamed("shop").isNot(master);
        }
    }
}
