package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.port.time.Skippable;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleClientsTest {
    private final EngineFixture fixture = new EngineFixture(List.of());
    private final EngineFixture.Client client = fixture.client();
    private final IdleClients idleClients =
            new IdleClients(fixture.engine().env(), fixture.engine().connections());

    IdleClientsTest() {
        new EngineCommands(fixture.engine());
    }

    private long idleForMs() {
        return idleClients.idleForMs(fixture.wallMs());
    }

    @Test
    void shouldReportIdleTimeoutWhenOutsideClientIsNamedLikeASentinel() {
        assertThat(idleForMs()).isEqualTo(Skippable.NO_DEADLINE);
        client.call("CONFIG SET timeout 100");
        client.call("CLIENT SETNAME sentinel-1-cmd");

        fixture.advance(10_000);
        assertThat(idleForMs()).isEqualTo(90_000);

        client.call("SUBSCRIBE news");
        assertThat(idleForMs()).isEqualTo(Skippable.NO_DEADLINE);
    }

    @Test
    void shouldReportSoftLimitDeadlineWhileOutputIsQueued() {
        client.call("CONFIG SET client-output-buffer-limit \"normal 0 1000 60\"");
        client.stall(true);
        client.call("ECHO " + "x".repeat(20_000));

        fixture.advance(10_000);
        assertThat(idleForMs()).isEqualTo(50_000);

        client.resumeReading();
        assertThat(idleForMs()).isEqualTo(Skippable.NO_DEADLINE);
    }
}
