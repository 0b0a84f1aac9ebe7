package io.clusterjar.junit5;

import static io.clusterjar.RedisModule.JSON;
import static io.clusterjar.RedisModule.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.config.KnownModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The ways to request modules. They are tested here, because the tests of the core cannot depend on the modules. */
class ModuleSelectionTest {
    @TempDir
    Path directory;

    private static List<String> modules(ClusterNode node) {
        return Pattern.compile("module:name=(ReJSON|search),")
                .matcher(String.valueOf(node.execute("INFO", "modules")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private Path file(String name, String... lines) throws IOException {
        return Files.write(directory.resolve(name), List.of(lines));
    }

    @Test
    void shouldHaveAConstantForEachModule() {
        assertThat(Stream.of(RedisModule.values()).filter(module -> module != RedisModule.ALL))
                .extracting(RedisModule::name)
                .containsExactlyElementsOf(
                        Stream.of(KnownModule.values()).map(KnownModule::name).toList());
    }

    @Test
    @RedisStandalone
    void shouldLoadNoneByDefault(EmbeddedRedis redis) {
        assertThat(modules(redis.node(0))).isEmpty();
    }

    @Test
    @RedisStandalone(modules = JSON)
    void shouldNotShareADeploymentThatHasOtherModules(EmbeddedRedis redis) {
        assertThat(modules(redis.node(0))).containsExactly("ReJSON");
    }

    @Test
    @RedisSentinel(modules = SEARCH)
    void shouldLoadThemOnMastersAndReplicas(EmbeddedSentinel redis) {
        assertThat(redis.nodes()).allSatisfy(node -> assertThat(modules(node)).containsExactly("search"));
    }

    @SimulatedCluster(seeds = "1", modules = JSON)
    void shouldLoadThemInASimulation(EmbeddedCluster cluster) {
        assertThat(modules(cluster.node(0))).containsExactly("ReJSON");
    }

    @ParameterizedTest
    @EnumSource(ServerVersion.class)
    void shouldKeepThemWhenANodeIsAddedOrRestartedAsAnyVersion(ServerVersion version) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().modules(SEARCH, JSON).startStepped(1)) {
            cluster.node(0).restartAs(version);

            assertThat(modules(cluster.node(0))).containsExactly("ReJSON", "search");
            assertThat(modules(cluster.addMaster())).containsExactly("ReJSON", "search");
        }
    }

    @Test
    void shouldDescribeThemInTheSpecification() {
        EmbeddedRedisBuilder both = EmbeddedRedis.builder()
                .config("search-timeout", "900")
                .modules(SEARCH)
                .modules(JSON);

        assertThat(both.spec())
                .hasToString("standalone replicas=0 version=redis-8.8 modules=json,search search-timeout=900")
                .isEqualTo(EmbeddedRedis.builder()
                        .modules(JSON, SEARCH)
                        .config("search-timeout", "900")
                        .spec())
                .isNotEqualTo(EmbeddedRedis.builder().modules(JSON, SEARCH).spec());
    }

    @Test
    void shouldLoadTheModulesOfAFileWhateverTheOrderOfItsLines() throws IOException {
        Path file = file(
                "redis.conf",
                "user app on nopass +ft.search",
                "search-timeout 700",
                "search-default-dialect 2",
                "loadmodule \"/opt/redis stack/redisearch.so\"");

        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("search-timeout", "900")
                .configFile(file)
                .config("loadmodule", "rejson.so")
                .startStepped(1)) {
            assertThat(modules(redis.node(0))).containsExactly("ReJSON", "search");
            assertThat(redis.node(0).execute("CONFIG", "GET", "search-timeout"))
                    .isEqualTo(List.of("search-timeout", "900"));
            assertThat(redis.node(0).execute("CONFIG", "GET", "search-default-dialect"))
                    .isEqualTo(List.of("search-default-dialect", "2"));
            assertThat(redis.overriddenDirectives()).singleElement().asString().contains(":2: search-timeout");
        }
    }

    @Test
    void shouldListASkippedCompanionOfRedisStack() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .configFile(file("redis.conf", "loadmodule rediscompat.so", "loadmodule rejson.so"))
                .startStepped(1)) {
            assertThat(redis.overriddenDirectives())
                    .containsExactly("loadmodule rediscompat.so (clusterjar has no such module)");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            loadmodule custom.so            | native modules cannot be loaded. To start without
            loadmodule rejson.so DEPTH 3    | the argument DEPTH is not supported
            search-timeout soon             | couldn't be parsed into an integer
            search-timeot 1                 | did you mean search-timeout?
            """)
    void shouldNameTheLineWhenAFileIsInvalid(String line, String message) throws IOException {
        EmbeddedRedisBuilder builder =
                EmbeddedRedis.builder().configFile(file("redis.conf", "loadmodule redisearch.so", line));

        assertThatIllegalArgumentException()
                .isThrownBy(builder::spec)
                .withMessageContainingAll("redis.conf:2", message);
    }

    @Test
    void shouldNameTheOptionWhenAParameterHasNoModule() {
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedRedis.builder().modules(JSON).config("search-timeout", "1")::spec)
                .withMessageContainingAll("Set modules(RedisModule.SEARCH)", "modules = RedisModule.SEARCH");
    }

    @Test
    void shouldNameTheOptionWhenInitialDataNeedsAModule() throws IOException {
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().initialData(file("data.txt", "JSON.SET cart $ [1]"));

        assertThatThrownBy(() -> builder.startStepped(1))
                .hasMessageContainingAll("JSON.SET", "modules(RedisModule.JSON)");
        try (EmbeddedRedis redis = builder.modules(JSON).startStepped(1)) {
            assertThat(redis.node(0).execute("JSON.GET", "cart")).isEqualTo("[1]");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FT.NOTHING i    | FT.NOTHING is not among the implemented commands of the Search module
            FT.INFO missing |
            """)
    void shouldReportOnlyWhatALoadedModuleLacks(String request, String hint) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().modules(SEARCH).startStepped(1)) {
            assertThatThrownBy(() -> redis.node(0).execute(request.split(" ", -1)))
                    .isInstanceOf(RedisErrorException.class);

            if (hint == null) {
                assertThat(redis.describe()).doesNotContain("unsupported requests");
            } else {
                assertThat(redis.describe()).startsWith("unsupported requests:\n  " + hint);
            }
        }
    }

    @Test
    void shouldRequireThemOfExternalServers() {
        try (EmbeddedRedis server = EmbeddedRedis.builder().modules(SEARCH).start();
                EmbeddedRedis external = EmbeddedRedis.builder()
                        .external(server.addresses().get(0))
                        .modules(SEARCH)
                        .start()) {
            assertThat(modules(external.node(0))).containsExactly("search");
            assertThatThrownBy(EmbeddedRedis.builder()
                            .external(server.addresses().get(0))
                            .modules(JSON)::start)
                    .isInstanceOf(EngineLimitException.class)
                    .hasMessageContaining("needs the module ReJSON");
        }
    }

    @Test
    void shouldRefuseThemForProcesses() {
        assertThatThrownBy(EmbeddedRedis.builder().engine(NodeEngine.PROCESS).modules(JSON)::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("modules(..)");
    }

    @ParameterizedTest
    @EnumSource(KnownModule.class)
    void shouldNotAskForADependencyThatIsPresent(KnownModule module) {
        assertThat(module.advice()).startsWith("Set modules(");
    }
}
