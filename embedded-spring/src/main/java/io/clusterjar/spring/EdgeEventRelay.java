package io.clusterjar.spring;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.frameworks.Loggers;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Passes the machine's events to {@code Consumer<EdgeEvent>} beans and {@code @EventListener} methods, in order. The
 * machine starts before those beans, which may depend on it, so its first events wait until the context is refreshed.
 * Events after the context has begun to close are only logged. Thread-safe.
 */
final class EdgeEventRelay implements ApplicationListener<ApplicationContextEvent> {
    /** Beyond this number of waiting events, the oldest is dropped. */
    static final int MAX_WAITING = 1000;

    private final ApplicationContext context;
    private final ObjectProvider<Consumer<EdgeEvent>> beans;
    private final Queue<EdgeEvent> waiting = new ArrayDeque<>();
    private @Nullable List<Consumer<EdgeEvent>> listeners;
    private volatile boolean closed;

    EdgeEventRelay(ApplicationContext context, ObjectProvider<Consumer<EdgeEvent>> beans) {
        this.context = context;
        this.beans = beans;
    }

    synchronized void accept(EdgeEvent event) {
        if (listeners != null) {
            deliver(event, listeners);
        } else if (waiting.add(event) && waiting.size() > MAX_WAITING) {
            waiting.remove();
        }
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        if (event instanceof ContextRefreshedEvent) {
            List<Consumer<EdgeEvent>> found =
                    new ArrayList<>(beans.orderedStream().toList());
            found.add(context::publishEvent);
            open(found);
        } else if (event instanceof ContextClosedEvent) {
            closed = true;
        }
    }

    private synchronized void open(List<Consumer<EdgeEvent>> found) {
        listeners = found;
        while (!waiting.isEmpty()) {
            deliver(waiting.remove(), found);
        }
    }

    private void deliver(EdgeEvent event, List<Consumer<EdgeEvent>> targets) {
        for (Consumer<EdgeEvent> listener : targets) {
            try {
                if (!closed) {
                    listener.accept(event);
                }
            } catch (RuntimeException e) {
                Loggers.of("io.clusterjar.spring").log(Level.WARNING, "A listener failed on " + event, e);
            }
        }
    }
}
