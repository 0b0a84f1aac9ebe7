package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.check.ClusterListener;
import java.util.ArrayList;
import java.util.List;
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
    void shouldDispatchEventsWhenListenerPassesThemOn() {
        List<Consumer<ClusterListener>> events = new ArrayList<>();
        composite.add(new DeploymentListener() {
            @Override
            public void dispatch(Consumer<ClusterListener> event) {
                events.add(event);
            }
        });
        Consumer<ClusterListener> vote = target -> target.onVote("node-1", "id", 1);

        composite.dispatch(vote);
        composite.onEvent("node-1", "started");

        assertThat(events).hasSize(2).startsWith(vote);
        events.get(1).accept(new Recording("other"));
        assertThat(received).containsExactly("other node-1 started");
    }
}
