package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that were written for another version, or for a server with modules. */
class ObsoleteAndModuleDirectivesTest {
    @TempDir
    Path directory;

    private Path write(String name, String... lines) throws IOException {
        return Files.write(directory.resolve(name), List.of(lines));
    }

    @Test
    void shouldUpgradeWhenTheNewVersionHasRetiredAParameter() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .replicas(1)
                .configFile(write("redis.conf", "dynamic-hz yes"))
                .config("io-threads-do-reads", "yes")
                .startStepped(1)) {
            cluster.rollingUpgrade(ServerVersion.VALKEY_9_1);

            assertThat(cluster.nodes()).allMatch(node -> node.version() == ServerVersion.VALKEY_9_1);
            assertThat(cluster.node(0).execute("CONFIG", "GET", "dynamic-hz")).isEqualTo(List.of());
        }
    }

    @Test
    void shouldRecommendOnlyVersionsThatAcceptAllParameters() throws IOException {
        Path file = write("valkey.conf", "hide-user-data-from-log yes", "dynamic-hz yes", "log-format json");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedRedis.builder().configFile(file).spec())
                .withMessageContaining("It exists in valkey-9.1; select");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedRedis.builder()
                        .config("hide-user-data-from-log", "yes")
                        .config("lookahead", "2")
                        .spec())
                .withMessageEndingWith("one of [redis-8.8]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedRedis.builder()
                        .config("availability-zone", "a")
                        .config("lookahead", "2")
                        .spec())
                .withMessageEndingWith("no version accepts all of the parameters");
    }

    @Test
    void shouldSkipModuleParametersAndRulesWhenModulesAreSkipped() throws IOException {
        Path file = write(
                "redis.conf",
                "loadmodule /modules/redisearch.so",
                "search-timeout 800",
                "ldap.bind_password secret",
                "user app on nopass ~* +get +@search -FT.CONFIG|SET (+json.get ~doc:* +set +bf.add) +vadd");
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .configFile(file)
                .config("loadmodule", "")
                .startStepped(1)) {
            assertThat(redis.node(0).execute("ACL", "LIST").toString())
                    .contains("~* resetchannels -@all +get (~doc:* resetchannels -@all +set)");
            assertThat(redis.overriddenDirectives())
                    .hasSize(8)
                    .contains(
                            file + ":3: ldap.bind_password *** (the nodes start without modules)",
                            file + ":4: +@search (the nodes start without modules)");
        }
    }

    @Test
    void shouldSkipModuleRulesOfAnAclFile() throws IOException {
        Path file = write("users.acl", "user app on nopass ~* +get +JSON.GET +@json", "user ai on nopass +vsim +get");
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().aclFile(file).config("loadmodule", "").startStepped(1)) {
            assertThat(redis.node(0).execute("ACL", "LOAD")).isEqualTo("OK");
            assertThat(redis.node(0).execute("ACL", "DRYRUN", "app", "GET", "k"))
                    .isEqualTo("OK");
            assertThat(redis.overriddenDirectives()).hasSize(3);
        }
    }

    @Test
    void shouldAcceptVectorSetRulesWhenTheModuleIsBuiltIn() throws IOException {
        Path file = write("redis.conf", "vset-force-single-threaded-execution yes", "user ai on nopass +vsim");
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .configFile(file)
                .startStepped(1)) {
            assertThat(redis.overriddenDirectives()).singleElement().asString().contains(":2: +vsim");
        }
    }

    @Test
    void shouldNameTheRemedyWhenAFileHasAModuleParameter() throws IOException {
        Path file = write("redis.conf", "search-timeout 800");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedRedis.builder().configFile(file).spec())
                .withMessageContainingAll(":1:", "search-timeout", "config(\"loadmodule\", \"\")");
    }

    @Test
    void shouldSkipModulesWhenTheFileIsASentinels() throws IOException {
        Path file = write("sentinel.conf", "loadmodule /modules/json.so", "json.max-path-limit 64");
        try (EmbeddedSentinel redis =
                EmbeddedSentinel.builder().configFile(file).startStepped(1)) {
            assertThat(redis.overriddenDirectives()).hasSize(2);
        }
    }
}
