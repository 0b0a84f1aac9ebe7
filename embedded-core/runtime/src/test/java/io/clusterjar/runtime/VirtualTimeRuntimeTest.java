package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.simthread.SimThreadFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VirtualTimeRuntimeTest extends RuntimeSuite {
    @Override
    NodeRuntime create() {
        return new VirtualTimeRuntime(42);
    }

    @Test
    void shouldRefuseAddressesOutside() {
        StreamRecorder client = connect(a, new Address("127.0.0.1", 1), StreamPlane.CLIENT);
        settle();
        assertThat(client.events).containsExactly("REFUSED");
    }

    @Test
    void shouldNotFollowRealTime() {
        assertThat(runtime.time().nowMs()).isEqualTo(VirtualTimeRuntime.EPOCH_MS);
        assertThatThrownBy(() -> runtime.time().setSpeed(2)).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void shouldDeriveRandomnessFromSeedAndHostName() {
        try (NodeRuntime other = new VirtualTimeRuntime(42)) {
            other.createHost("z");
            NodeHost twin = other.createHost("b");
            assertThat(twin.random().nextLong()).isEqualTo(b.random().nextLong());
            assertThat(twin.random().secret().nextLong())
                    .isEqualTo(b.random().secret().nextLong());
            assertThat(other.createHost("a").random().nextLong())
                    .isNotEqualTo(b.random().nextLong());
        }
    }

    @Test
    void shouldLoseNoEventWhenANodePausesItselfWhileItCatchesUp() {
        List<String> handled = new ArrayList<>();
        a.pause();
        a.deliver(() -> {
            handled.add("first");
            a.pause();
        });
        a.deliver(() -> handled.add("second"));

        a.resume();
        settle();
        assertThat(handled).containsExactly("first");
        a.resume();
        settle();
        assertThat(handled).containsExactly("first", "second");
    }

    @Test
    void shouldFailTheNextStepWhenAnUnownedTaskFails() {
        IllegalStateException failure = new IllegalStateException("as if");
        runtime.after(Duration.ofSeconds(1), () -> {
            throw failure;
        });
        assertThatThrownBy(() -> advance(Duration.ofSeconds(2)))
                .isInstanceOf(SimThreadFailedException.class)
                .hasMessageContaining("network")
                .hasCause(failure);
    }
}
