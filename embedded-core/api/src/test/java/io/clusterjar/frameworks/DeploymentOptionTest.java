package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.OldConnections;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DeploymentOptionTest {
    @TempDir
    Path directory;

    /** A value of an option, and the builder call that must have the same effect. */
    private record Example(Object value, Consumer<DeploymentBuilder<?>> call) {}

    @ParameterizedTest
    @EnumSource(DeploymentMode.class)
    void shouldHaveTheEffectOfTheBuilderMethodWhenAnOptionIsSet(DeploymentMode mode) throws IOException {
        for (DeploymentOption<?> option : DeploymentOption.ALL) {
            // The modules depend on this artifact, so their option has a test of its own.
            if ((option.mode() == null || option.mode() == mode) && option.type() != OptionType.MODULES) {
                Example example = example(option.name(), mode);
                DeploymentDescription base = DeploymentDescription.of(mode).with("replicas", "replicas", 1);
                DeploymentBuilder<?> expected = base.builder();
                example.call().accept(expected);

                assertThat(base.with(option.name(), "label", example.value())
                                .builder()
                                .spec())
                        .as(option.name())
                        .isEqualTo(expected.spec())
                        .isNotEqualTo(base.builder().spec());
            }
        }
    }

    @Test
    void shouldNameTheSettingAsTypedWhenItIsInvalid() {
        DeploymentDescription sentinel = DeploymentDescription.of(DeploymentMode.SENTINEL);

        assertInvalid(sentinel.with("sentinelPort", "--sentinel-port", -1), "--sentinel-port=-1 is not within");
        assertInvalid(sentinel.with("config", "--config", new String[] {"hz=x"}), "--config: hz=x");
        assertInvalid(sentinel.with("aclFile", "app.acl-file", " "), "app.acl-file=' ' names no file");
        assertInvalid(
                sentinel.with("quorum", "--quorum", 3).with("sentinels", "--sentinels", 2),
                "--quorum=3 is more than --sentinels=2");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> sentinel.with("version", "--server-version", "redis-1"))
                .withMessageStartingWith("--server-version=redis-1 is not one of");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> DeploymentDescription.of(DeploymentMode.CLUSTER).with("quorum", "--quorum", 2))
                .withMessage("--quorum does not apply to a cluster");
    }

    @ParameterizedTest
    @EnumSource(DeploymentMode.class)
    void shouldRequestTheSameModulesWhenTheirSpellingDiffers(DeploymentMode mode) {
        DeploymentDescription none = DeploymentDescription.of(mode);
        DeploymentDescription both =
                none.with("modules", "--modules", new RedisModule[] {RedisModule.JSON, RedisModule.SEARCH});

        assertThat(none.with("modules", "--modules", List.of("Search, json", "SEARCH")))
                .isEqualTo(both)
                .isNotEqualTo(none.with("modules", "--modules", "json"));
        assertThat(none.with("modules", "--modules", "")).isEqualTo(none);
        assertInvalid(
                both,
                "The JSON and Search modules are not on the class path; add the dependencies"
                        + " io.clusterjar:clusterjar-json and io.clusterjar:clusterjar-search");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> none.with("modules", "--modules", "json,graph"))
                .withMessage("--modules=graph is not one of [json, search, bloom, timeseries, vectorset, all]");
    }

    @ParameterizedTest
    @EnumSource(DeploymentMode.class)
    void shouldRequestEachModuleWhenAllAreRequested(DeploymentMode mode) {
        DeploymentDescription none = DeploymentDescription.of(mode);
        DeploymentDescription all = none.with("modules", "--modules", new RedisModule[] {RedisModule.ALL});

        assertThat(all)
                .isEqualTo(none.with("modules", "--modules", "all,vector_set"))
                .isEqualTo(none.with("modules", "--modules", "vectorset,timeseries,bloom,search,json"));
        assertInvalid(
                all,
                "The modules [json, search, bloom, timeseries, vectorset] are not on the class path; add the"
                        + " dependency io.clusterjar:clusterjar-modules");
    }

    private static void assertInvalid(DeploymentDescription description, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> description.start(type -> null).close())
                .withMessageStartingWith(message);
    }

    private Example example(String name, DeploymentMode mode) throws IOException {
        String file = Files.writeString(directory.resolve(name), name.equals("aclFile") ? "user shop on >pw" : "hz 20")
                .toString();
        Duration month = Duration.ofDays(30);
        return switch (mode + " " + name) {
            case "CLUSTER masters" -> new Example(4, b -> ((EmbeddedClusterBuilder) b).masters(4));
            case "CLUSTER replicas" -> new Example(2, b -> ((EmbeddedClusterBuilder) b).replicas(2));
            case "CLUSTER nodeTimeout" -> new Example("30d", b -> ((EmbeddedClusterBuilder) b).nodeTimeout(month));
            case "CLUSTER ports" -> new Example(new int[] {6, 5, 4, 3, 2, 1}, b -> b.ports(6, 5, 4, 3, 2, 1));
            case "STANDALONE masters" -> new Example(4, b -> ((EmbeddedRedisBuilder) b).masters(4));
            case "STANDALONE replicas" -> new Example(2, b -> ((EmbeddedRedisBuilder) b).replicas(2));
            case "CLUSTER stableEndpoints" ->
                new Example(month, b -> ((EmbeddedClusterBuilder) b).stableEndpoints(month));
            case "STANDALONE stableEndpoints" ->
                new Example(month, b -> ((EmbeddedRedisBuilder) b).stableEndpoints(month));
            case "STANDALONE managedFailover" ->
                new Example(
                        new FailoverArguments(month, OldConnections.CLOSE_ON_WRITE),
                        b -> ((EmbeddedRedisBuilder) b).managedFailover(month, OldConnections.CLOSE_ON_WRITE));
            case "SENTINEL masters" -> sentinel(List.of("a", "b"), b -> b.masters("a", "b"));
            case "SENTINEL replicas" -> sentinel(2, b -> b.replicas(2));
            case "SENTINEL sentinels" -> sentinel(5, b -> b.sentinels(5));
            case "SENTINEL quorum" -> sentinel(3, b -> b.quorum(3));
            case "SENTINEL sentinelPort" -> sentinel(5000, b -> b.sentinelPort(5000));
            case "SENTINEL sentinelConfig" ->
                sentinel(new String[] {"parallel-syncs=2"}, b -> b.sentinelConfig("parallel-syncs", "2"));
            case "SENTINEL nodeTimeout", "SENTINEL downAfter" -> sentinel(month, b -> b.downAfter(month));
            default -> commonExample(name, file);
        };
    }

    private Example commonExample(String name, String file) throws IOException {
        String key = Files.writeString(directory.resolve("key"), "key").toString();
        String authority = Files.writeString(directory.resolve("ca"), "ca").toString();
        return switch (name) {
            case "minReplicasToWrite" -> new Example(1, b -> b.minReplicasToWrite(1));
            case "password" -> new Example("secret", b -> b.password("secret"));
            case "config" -> new Example(new String[] {"HZ = 20"}, b -> b.config("hz", "20"));
            case "configFile" -> new Example(new String[] {file}, b -> b.configFile(file));
            case "aclFile" -> new Example(Path.of(file), b -> b.aclFile(file));
            case "initialData" -> new Example(file, b -> b.initialData(file));
            case "tlsFiles" -> new Example(List.of(file, key, authority), b -> b.tls(file, key, authority));
            case "tls" -> new Example(true, DeploymentBuilder::tls);
            case "journal" -> new Example(true, b -> b.journal(true));
            case "engine" -> new Example(new NodeEngine[] {NodeEngine.PROCESS}, b -> b.engine(NodeEngine.PROCESS));
            case "version" -> new Example("valkey-9.1", b -> b.version(ServerVersion.VALKEY_9_1));
            case "port" -> new Example(7000, b -> b.port(7000));
            case "ports" -> new Example(new int[] {7000}, b -> b.port(7000));
            case "directory" -> new Example(directory, b -> b.directory(directory));
            case "seed" -> new Example(7L, b -> b.seed(7));
            default -> throw new AssertionError("Add an example of the option " + name);
        };
    }

    private static Example sentinel(Object value, Consumer<EmbeddedSentinelBuilder> call) {
        return new Example(value, builder -> call.accept((EmbeddedSentinelBuilder) builder));
    }
}
