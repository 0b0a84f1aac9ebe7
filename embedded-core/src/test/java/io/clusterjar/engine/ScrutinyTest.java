package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.EngineFixture.Client;
import io.clusterjar.requests.Deed;
import io.clusterjar.requests.ExchangeLog;
import io.clusterjar.requests.Moment;
import io.clusterjar.requests.RequestFilter;
import io.clusterjar.requests.Trap;
import io.clusterjar.requests.Watchlist;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that requests are intercepted only while a rule or journal is active. */
class ScrutinyTest {
    private final EngineFixture world = new EngineFixture();
    private final EngineFixture.Recorder recorder = world.record();
    private final Client client = world.client();

    private void watch(List<Trap> traps, ExchangeLog... logs) {
        world.engine().watch(new Watchlist("node-1", traps, List.of(logs), () -> 0), each -> "");
    }

    private static Trap trap(Deed deed) {
        return new Trap(RequestFilter.ANY, 1, Long.MAX_VALUE, deed, request -> {});
    }

    private boolean looks() {
        return world.engine().dispatcher().scrutiny() != null;
    }

    @Test
    void shouldLookAtNothingWhenNobodyWantsIt() {
        assertThat(looks()).isFalse();
        watch(List.of());
        assertThat(looks()).isFalse();
        watch(List.of(), new ExchangeLog());
        assertThat(looks()).isTrue();
        watch(List.of());
        assertThat(looks()).isFalse();
    }

    @Test
    void shouldLookAwayAtTheEndOfTheTurnWhenAnActionHasEndedItsOwnFault() {
        List<String> seen = new ArrayList<>();
        Trap late = trap(new Deed.Act(Moment.BEFORE_REPLY, () -> seen.add("told " + recorder.fed)));
        Trap first = trap(new Deed.Act(Moment.BEFORE_REPLICATION, () -> {
            watch(List.of());
            seen.add("done");
        }));
        watch(List.of(late, first));

        assertThat(client.call("SET a 1")).isEqualTo("+OK\\r\\n");

        assertThat(seen).containsExactly("done", "told [0:SET a 1]");
        assertThat(looks()).isFalse();
    }
}
