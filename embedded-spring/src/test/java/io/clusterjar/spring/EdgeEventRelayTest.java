package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeEvent;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;

class EdgeEventRelayTest {
    @Test
    void shouldKeepTheNewestEventsUntilTheRefreshAndDeliverNoneAfterTheClose() {
        List<Integer> received = new ArrayList<>();
        Consumer<EdgeEvent> listener = event -> received.add(Integer.valueOf(event.message()));
        EdgeEventRelay relay;
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(Consumer.class, () -> listener);
            relay = new EdgeEventRelay(
                    context, context.getBeanFactory().getBeanProvider(ResolvableType.forClass(Consumer.class)));
            context.addApplicationListener(relay);
            for (int number = 0; number <= EdgeEventRelay.MAX_WAITING; number++) {
                relay.accept(event(number));
            }
            assertThat(received).isEmpty();

            context.refresh();
            relay.accept(event(EdgeEventRelay.MAX_WAITING + 1));
        }
        relay.accept(event(-1));

        assertThat(received)
                .isEqualTo(IntStream.rangeClosed(1, EdgeEventRelay.MAX_WAITING + 1)
                        .boxed()
                        .toList());
    }

    private static EdgeEvent event(int number) {
        return new EdgeEvent(
                Instant.EPOCH, "edge", Optional.empty(), EdgeEvent.Type.BACKUP, Level.INFO, Integer.toString(number));
    }
}
