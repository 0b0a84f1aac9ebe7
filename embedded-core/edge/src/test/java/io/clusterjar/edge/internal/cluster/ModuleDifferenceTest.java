package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.site.ModuleStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModuleDifferenceTest {
    @Test
    void shouldReportOtherModulesAndStayReady() {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            requestJson(site, 2);
            site.run(15_000);

            for (int machine = 0; machine < 3; machine++) {
                assertThat(site.health(machine).reasonCodes()).containsExactly("MISCONFIGURED");
                assertThat(site.health(machine).toString())
                        .startsWith("ready: ")
                        .contains("[json]");
            }

            requestJson(site, 0);
            requestJson(site, 1);
            site.run(15_000);

            assertThat(site.health(0).reasons()).isEmpty();
        }
    }

    /** Changes only what the nodes report, because the machines of a simulated site share one builder. */
    private static void requestJson(SimulatedSite site, int machine) {
        site.servers(machine)
                .forEach(server -> server.managedNode().config().modules().load("rejson.so", List.of()));
    }

    @Test
    void shouldIgnoreTheOrderOfModulesAndRequireTheField() {
        assertThat(ModuleStatus.parse("0 modules=search,json replies=confirmed"))
                .containsExactly("json", "search");
        assertThat(ModuleStatus.parse("0 modules= replies=confirmed")).isEmpty();
        assertThatThrownBy(() -> ModuleStatus.parse("0 replies=confirmed")).hasMessageContaining("modules=");
    }
}
