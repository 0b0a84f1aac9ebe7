package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.check.ClusterListener;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class CompositeListenerTest {
    private final CompositeListener composite = new CompositeListener();
    private final List<String> received = new ArrayList<>();

    private final class Recording implements DeploymentListener {
        private final String name;
        private boolean expired;

        Recording(String name) {
            this.name = name;
        }

        @Override
        public void onEvent(String node, String event) {
            received.add(name + " " + node + " " + event);
        }

        @Override
        public boolean isExpired() {
            return expired;
        }
    }

    @Test
    void shouldKeepOrderAndRemoveExpiredListenersWhenOneIsAdded() {
        Recording second = new Recording("second");
        composite.add(new Recording("first"));
        composite.add(second);
        second.expired = true;
        composite.add(new Recording("third"));

        composite.onEvent("node-1", "started");

        assertThat(received).containsExactly("first node-1 started", "third node-1 started");
    }

    @Test
    void shouldDispatchEveryPublicEventWhenListenerPassesEventsOn() throws ReflectiveOperationException {
        List<Consumer<ClusterListener>> events = new ArrayList<>();
        composite.add(new DeploymentListener() {
            @Override
            public void dispatch(Consumer<ClusterListener> event) {
                events.add(event);
            }
        });
        Map<Class<?>, Object> samples = Map.of(String.class, "x", long.class, 1L, int.class, 1, boolean.class, true);

        for (Method event : ClusterListener.class.getMethods()) {
            events.clear();
            event.invoke(
                    composite,
                    Arrays.stream(event.getParameterTypes()).map(samples::get).toArray());
            assertThat(events).as(event.getName()).hasSize(1);
        }
    }
}
