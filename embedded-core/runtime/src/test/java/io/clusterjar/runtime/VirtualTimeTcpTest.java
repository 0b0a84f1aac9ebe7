package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.StreamPlane;
import org.junit.jupiter.api.Test;

class VirtualTimeTcpTest extends TcpSuite {
    @Override
    NodeRuntime create() {
        return new VirtualTimeRuntime(42);
    }

    @Test
    void shouldTimeOutDataWrittenInTheIterationOfThePowerLoss() {
        StreamRecorder client = link(StreamPlane.BUS);
        write(a, client, "x"); // no event runs between this line and the next
        b.losePower();
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }
}
