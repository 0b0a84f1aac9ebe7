package io.clusterjar.edge.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.CapturedLog;
import io.clusterjar.edge.EdgeEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MonitorTest {
    private final List<EdgeEvent> events = new CopyOnWriteArrayList<>();

    @Test
    void shouldLogEventsAndPassThemToListenersOnAThreadThatEnds() {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        try (Monitor monitor =
                new Monitor("shop", List.of(events::add, event -> thread.complete(Thread.currentThread())), true)) {
            monitor.warn(EdgeEvent.Type.LINK_DOWN, "node-1", "lost {0} 'central'");
            monitor.info(EdgeEvent.Type.BACKUP, null, "saved");
        }
        assertThat(events).extracting(EdgeEvent::type).containsExactly(EdgeEvent.Type.LINK_DOWN, EdgeEvent.Type.BACKUP);
        assertThat(CapturedLog.lines()).containsExactly("WARNING shop node-1: lost {0} 'central'", "INFO shop: saved");
        assertThat(thread.join().isAlive()).isFalse();
    }

    @Test
    void shouldDeliverTheLastSuppressedEventOnClose() {
        try (Monitor monitor = new Monitor("shop", List.of(events::add), false)) {
            for (int i = 1; i <= 100; i++) {
                monitor.warn(EdgeEvent.Type.RESTART_FAILED, "node-1", "attempt " + i);
            }
        }
        assertThat(events.getLast().message()).startsWith("attempt 100 (similar events suppressed: ");
        assertThat(CapturedLog.lines()).isEmpty();
    }

    @Test
    void shouldKeepCallingAListenerThatThrowsAndWarnOnce() {
        try (Monitor monitor = new Monitor(
                "shop",
                List.of(event -> {
                    events.add(event);
                    throw new AssertionError("broken");
                }),
                false)) {
            monitor.info(EdgeEvent.Type.BACKUP, null, "first");
            monitor.info(EdgeEvent.Type.BACKUP, null, "second");
        }
        assertThat(events).hasSize(2);
        assertThat(CapturedLog.lines()).singleElement().asString().contains("shop: a listener threw", "broken");
    }

    @Test
    void shouldDropTheOldestEventsOfABlockedListenerOnly() {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Void> otherHasLast = new CompletableFuture<>();
        int count = EventQueue.CAPACITY + 5;
        try (Monitor monitor = new Monitor(
                "shop",
                List.of(
                        event -> {
                            blocked.complete(null);
                            released.join();
                            events.add(event);
                        },
                        event -> {
                            if (event.message().equals("event " + count)) {
                                otherHasLast.complete(null);
                            }
                        }),
                false)) {
            monitor.info(EdgeEvent.Type.BACKUP, null, "event 0");
            blocked.join();
            for (int i = 1; i <= count; i++) {
                monitor.info(EdgeEvent.Type.BACKUP, "node-" + i, "event " + i);
            }
            otherHasLast.join();
            released.complete(null);
        }
        assertThat(events).extracting(EdgeEvent::message).startsWith("event 0", "event 6");
        assertThat(CapturedLog.lines()).contains("WARNING shop: dropped 5 events, because a listener is too slow");
    }

    @Tag("slow")
    @Test
    void shouldInterruptAListenerThatBlocksClose() {
        CompletableFuture<Thread> interrupted = new CompletableFuture<>();
        try (Monitor monitor = new Monitor(
                "shop",
                List.of(event -> {
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        interrupted.complete(Thread.currentThread());
                    }
                }),
                true)) {
            monitor.info(EdgeEvent.Type.BACKUP, null, "saved");
        }
        assertThat(interrupted.join().isAlive()).isFalse();
    }

    @Test
    void shouldDeriveHealthFromTheMostSevereCondition() {
        try (Monitor monitor = new Monitor("shop", List.of(), true)) {
            monitor.setCondition("a", Impact.DEGRADED, ReasonCode.BLOCKED.because("slow"));
            assertThat(monitor.health()).hasToString("ready: slow");
            monitor.setCondition("b", Impact.NOT_READY, ReasonCode.BLOCKED.because("full"));
            assertThat(monitor.health()).hasToString("not ready: full; slow");
            monitor.setCondition("b", Impact.NOT_LIVE, ReasonCode.BLOCKED.because("broken"));
            assertThat(monitor.health()).hasToString("not live: broken; slow");
            monitor.clearCondition("b");
            assertThat(monitor.health().reasons()).containsExactly("slow");
        }
    }
}
