package io.clusterjar.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ModuleSettingsTest {
    private static final ModuleParameter TIMEOUT = ModuleParameter.number("search-timeout", 500, 0, 10_000);
    private static final List<ModuleDescriptor> SEARCH = List.of(new Descriptor(
            "search",
            "search",
            1,
            List.of(
                    TIMEOUT,
                    ModuleParameter.flag("search-no-gc", false).immutable(),
                    ModuleParameter.number("search-workers", 0, 0, 16).fixed())));

    private record Descriptor(String id, String name, int version, List<ModuleParameter> parameters)
            implements ModuleDescriptor {}

    private final ServerConfig config = new ServerConfig();

    @Test
    void shouldSelectModulesByFileName() {
        config.set("loadmodule", "/usr/lib/redis/modules/rejson.so\n/opt/redisearch.Linux-x86_64.so");

        assertThat(config.modules().ids()).containsExactly("json", "search");
        assertThat(KnownModule.ofFile("C:\\modules\\librejson.dylib")).isEqualTo(KnownModule.JSON);
        assertThat(KnownModule.ofFile("/usr/lib/valkey/libjson.so")).isNull();
    }

    @Test
    void shouldRefuseWhatCannotBeLoadedByName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.set("loadmodule", "/x/custom.so"))
                .withMessageContainingAll("/x/custom.so", "native modules cannot be loaded");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.set("search-timeout", "1"))
                .withMessageContaining("Search module, which is not loaded");
        assertThat(config.hasModules()).isFalse();
    }

    @Test
    void shouldNameArtifactWhenModuleIsNotOnClassPath() {
        config.modules().request("json");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ModuleSet.of(config))
                .withMessageContaining("io.clusterjar:clusterjar-json");
    }

    @Test
    void shouldAcceptParameterBeforeItsLoadmoduleLine() {
        new RedisConfParser(config, new NoFiles(), false)
                .read(ConfigSource.of("redis.conf", "search-timeout 9\nloadmodule \"/my modules/redisearch.so\"\n"));
        config.modules().resolve(SEARCH);

        assertThat(config.modules().number(TIMEOUT)).isEqualTo(9);
        assertThat(config.modules().path(SEARCH.get(0))).isEqualTo("/my modules/redisearch.so");
    }

    @Test
    void shouldCheckEarlyValuesWhenModulesAreResolved() {
        config.modules().request("search");
        config.set("search-timeuot", "9");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.modules().resolve(SEARCH))
                .withMessage("Unknown parameter search-timeuot; did you mean search-timeout?");
    }

    @Test
    void shouldRefuseChangesThatHaveNoEffect() {
        loadSearch();

        assertThat(config.setAll(List.of("search-no-gc", "yes"), false)).endsWith("can't set immutable config");
        assertThat(config.setAll(List.of("search-workers", "4"), false)).contains("only the default value '0'");
        assertThat(config.setAll(List.of("search-workers", "0"), false)).isNull();
    }

    @Test
    void shouldKeepValuesOfCopiesApartAndRestoreThem() {
        loadSearch();
        ServerConfig node = config.copy();
        node.set("search-timeout", "9");

        assertThat(config.modules().number(TIMEOUT)).isEqualTo(500);
        assertThat(node.hasSameValues(config)).isFalse();
        assertThat(node.withProfile(ServerProfile.VALKEY_9_1).modules().number(TIMEOUT))
                .isEqualTo(9);
        node.restore(config);
        assertThat(node.hasSameValues(config)).isTrue();
    }

    @Test
    void shouldRewriteChangedParametersAndKeepLoadmodule() {
        loadSearch();
        config.set("search-timeout", "9");

        assertThat(ConfigRewriter.rewrite(config, "loadmodule redisearch.so\nsearch-timeout 1\n", List.of()))
                .contains("loadmodule redisearch.so\n", "search-timeout 9\n")
                .doesNotContain("search-timeout 1", "search-workers");
    }

    private void loadSearch() {
        config.modules().request("search");
        config.modules().resolve(SEARCH);
    }

    private static final class NoFiles implements RedisConfParser.Host {
        @Override
        public void include(String pattern, Consumer<IncludeStack.File> reader) {
            throw new AssertionError(pattern);
        }

        @Override
        public String changeDirectory(String path) {
            throw new AssertionError(path);
        }

        @Override
        public String versionOption() {
            return "--version";
        }
    }
}
