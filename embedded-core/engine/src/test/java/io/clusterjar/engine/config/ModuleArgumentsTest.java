package io.clusterjar.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleArgumentsTest {
    private static final ModuleParameter RESULTS = ModuleParameter.number("search-results", 10, 0, 99)
            .argument("RESULTS")
            .unlimitedByArgument();
    private static final ModuleParameter NO_GC =
            ModuleParameter.flag("search-no-gc", false).argument("NOGC").ignored("tuning");
    private static final ModuleDescriptor SEARCH = new Descriptor("search", "search", 1, List.of(RESULTS, NO_GC));

    private record Descriptor(String id, String name, int version, List<ModuleParameter> parameters)
            implements ModuleDescriptor {}

    private final ServerConfig config = new ServerConfig();

    @ParameterizedTest
    @CsvSource({
        "RESULTS 5, 5, false",
        "results -1, 99, false",
        "NOGC RESULTS 5, 5, true",
        "NOGC false, 10, false",
        "SAFEMODE NOGC 1 MT_MODE MT_MODE_FULL RESULTS 1 RESULTS 2, 2, true"
    })
    void shouldSetParametersWhenLoadmoduleHasArguments(String arguments, long results, boolean noGc) {
        load(arguments);

        assertThat(config.modules().number(RESULTS)).isEqualTo(results);
        assertThat(config.modules().flag(NO_GC)).isEqualTo(noGc);
    }

    @ParameterizedTest
    @CsvSource({
        "RESULTS, the argument RESULTS needs a value",
        "RESULTS 100, RESULTS=100: argument must be between 0 and 99 inclusive",
        "RESULTS=5, the argument RESULTS is not supported",
        "OTHER 1, the argument OTHER is not supported; set the module's search-* parameters instead"
    })
    void shouldNameTheArgumentWhenItIsInvalid(String arguments, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> load(arguments))
                .withMessageStartingWith("loadmodule redisearch.so: " + message);
    }

    @Test
    void shouldPreferTheParameterWhenAnArgumentAlsoSetsIt() {
        config.modules().request("search");
        config.set("search-results", "10");
        load("RESULTS 5");
        load("RESULTS 5");

        assertThat(config.copy().modules().number(RESULTS)).isEqualTo(10);
    }

    @Test
    void shouldRewriteADefaultValueWhenAnArgumentWouldReplaceIt() {
        load("RESULTS 5");
        config.set("search-results", "10");

        assertThat(ConfigRewriter.rewrite(config, "loadmodule redisearch.so RESULTS 5\n", List.of()))
                .contains("loadmodule redisearch.so RESULTS 5\n", "search-results 10\n");
    }

    @Test
    void shouldListWhatHasNoEffectWithoutThePassword() {
        config.set("loadmodule", "/lib/redisgears.so v8-plugin-path /lib/plugin.so");
        load("OSS_GLOBAL_PASSWORD secret NOGC RESULTS 5");

        assertThat(config.modules().ids()).containsExactly("search");
        assertThat(config.modules().arguments(SEARCH)).containsExactly("NOGC", "RESULTS", "5");
        assertThat(config.ignoredParameters())
                .containsKeys(
                        "loadmodule /lib/redisgears.so",
                        "the argument OSS_GLOBAL_PASSWORD of loadmodule redisearch.so",
                        "search-no-gc")
                .doesNotContainKey("search-results");
        assertThat(config.ignoredParameters().toString()).doesNotContain("secret");
    }

    private void load(String arguments) {
        config.set("loadmodule", "redisearch.so " + arguments);
        config.modules().resolve(List.of(SEARCH));
    }
}
