package io.clusterjar.control.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.control.ApiFixture;
import org.junit.jupiter.api.Test;

class ModuleCommandTest {
    private static ApiFixture.Response send(ApiFixture api, String line) {
        return api.post("/v1/nodes/node-1/commands", "{'line':'" + line + "'}");
    }

    @Test
    void shouldSendOnlyThePublicCommandsOfLoadedModules() {
        try (ApiFixture api = new ApiFixture(
                EmbeddedRedis.builder().modules(RedisModule.SEARCH).start())) {
            assertThat(send(api, "ft.create i SCHEMA a TAG").ok().path("text").asString())
                    .isEqualTo("OK");
            assertThat(send(api, "CONFIG SET search-timeout 900")
                            .ok()
                            .path("text")
                            .asString())
                    .isEqualTo("OK");

            assertThat(send(api, "_FT.CONFIG GET TIMEOUT").text()).contains("command-refused");
            assertThat(send(api, "JSON.GET k").text()).contains("unknown command", "--modules json");
            assertThat(api.get("/v1/actions/junit").text())
                    .contains(".modules(RedisModule.SEARCH)", "import io.clusterjar.RedisModule;");
        }
    }
}
