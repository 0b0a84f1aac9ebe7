package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.engine.site.slots.SlotRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The codes that an alert sees when one state hides another. */
@Tag("slow")
class ReasonCodesTest {
    @Test
    void shouldReportAResizeThatWaitsForAMachine() {
        try (ResizedSite run = ResizedSite.growing(3, 1)) {
            run.addLastMachine();
            run.runTo(SlotRequest.RELEASE, 1);
            run.crash(2, CrashMode.PROCESS);
            run.site.run(20_000);

            assertThat(run.site.health(1).reasonCodes()).contains("RESIZING", "MACHINE_MISSING");
        }
    }

    @Test
    void shouldNotBlameTheOptionsWhenAllNodesOfAMachineHaveStopped() {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            site.nodes(0).forEach(node -> node.crash(CrashMode.PROCESS));
            site.run(15_000);

            assertThat(site.health(0).reasonCodes()).contains("NODE_STOPPED").doesNotContain("MISCONFIGURED");
        }
    }
}
