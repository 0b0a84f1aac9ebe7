package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.net.StreamPlane;
import org.junit.jupiter.api.Test;

class SteppedTcpTest extends TcpSuite {
    @Override
    World create() {
        return new SteppedWorld(42);
    }

    @Test
    void shouldTimeOutWhatWasHandedOverInTheTurnInWhichThePowerWasLost() {
        StreamRecorder client = link(StreamPlane.BUS);
        write(a, client, "x"); // no event runs between this line and the next
        b.losePower();
        pass(PATIENCE.minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }
}
