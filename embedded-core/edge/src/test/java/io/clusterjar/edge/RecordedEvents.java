package io.clusterjar.edge;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A listener from which a test takes events in order. */
final class RecordedEvents implements Consumer<EdgeEvent> {
    private final BlockingQueue<EdgeEvent> events = new LinkedBlockingQueue<>();

    @Override
    public void accept(EdgeEvent event) {
        events.add(event);
    }

    /** Waits for the next event of a type, and discards the events before it. */
    EdgeEvent next(EdgeEvent.Type type) throws InterruptedException {
        while (true) {
            EdgeEvent event = events.poll(60, TimeUnit.SECONDS);
            if (event == null) {
                throw new AssertionError("Timed out after 60s waiting for " + type);
            }
            if (event.type() == type) {
                return event;
            }
        }
    }
}
