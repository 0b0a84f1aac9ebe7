package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.BusMessageType;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.Moment;
import io.clusterjar.Plane;
import io.clusterjar.RequestSource;
import io.clusterjar.engine.cluster.gossip.BusType;
import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.fault.RequestFaults;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Checks that the public enums map to their internal counterparts. */
class PublicEnumMappingTest {
    @Test
    void shouldMapPlanes() {
        assertThat(Plane.values()).extracting(Enum::name).isEqualTo(names(StreamPlane.values()));
    }

    @Test
    void shouldMapCutModes() {
        assertThat(CutMode.values()).extracting(Enum::name).isEqualTo(names(LinkCut.values()));
        for (CutMode mode : CutMode.values()) {
            assertThat(Cut.of(mode))
                    .hasToString(mode.name().toLowerCase(Locale.ROOT) + " on [CLIENT, BUS, REPLICATION]");
        }
    }

    @Test
    void shouldMapBusMessageTypes() {
        assertThat(BusMessageType.values())
                .extracting(type -> type.name().replace("FAILOVER_", ""))
                .isEqualTo(names(BusType.values()));
    }

    @Test
    void shouldMapMomentsAndRequestSources() {
        assertThat(Moment.values())
                .extracting(RequestFaults::phaseOf)
                .containsExactly(io.clusterjar.engine.intercept.RequestPhase.values());
        assertThat(Moment.values())
                .extracting(Enum::name)
                .isEqualTo(names(io.clusterjar.engine.intercept.RequestPhase.values()));
        assertThat(RequestSource.values()).extracting(Enum::name).isEqualTo(names(JournalRecord.Source.values()));
    }

    private static List<String> names(Enum<?>[] values) {
        return Arrays.stream(values).map(Enum::name).toList();
    }
}
