package io.clusterjar.internal.client.lettuce;

import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.runtime.ClientTimers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An {@code io.netty.util.Timer} on the cluster clock. When the deployment closes, its timeouts move to the client's
 * original timer, so that no command waits forever. Thread-safe.
 */
final class NettyTimer {
    private static final Logger LOG = LazyLogger.of(NettyTimer.class);

    private enum State {
        PENDING,
        CANCELLED,
        EXPIRED
    }

    private final ClientTimers timers;
    private final Object original;
    private final List<ScheduledExecutorService> workers;
    private final Class<?> taskType;
    private final Class<?> timeoutType;
    private final Method newTimeout;
    private final Method run;
    private final Object proxy;
    private final Set<Timeout> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    /** Creates a timer whose tasks hand their work to {@code workers}, and are dropped once those are shut down. */
    NettyTimer(ClientTimers timers, Class<?> timerType, Object original, List<ScheduledExecutorService> workers)
            throws ReflectiveOperationException {
        this.timers = timers;
        this.original = original;
        this.workers = workers;
        taskType = Class.forName(timerType.getName() + "Task", false, timerType.getClassLoader());
        newTimeout = timerType.getMethod("newTimeout", taskType, long.class, TimeUnit.class);
        timeoutType = newTimeout.getReturnType();
        run = taskType.getMethod("run", timeoutType);
        proxy = Reflection.implement(
                timerType,
                (_, method, arguments) -> method.equals(newTimeout)
                        ? schedule(arguments[0], ((TimeUnit) arguments[2]).toNanos((Long) arguments[1]))
                        : stop());
    }

    /** Returns the Netty timer. */
    Object proxy() {
        return proxy;
    }

    private Object schedule(Object task, long delayNs) {
        Timeout timeout = new Timeout(Objects.requireNonNull(task, "task"));
        pending.add(timeout); // Precedes the check, so that stop() misses no timeout.
        if (stopped) {
            timeout.cancel();
            throw new IllegalStateException("Cannot schedule a timeout, because the ClientResources are shut down");
        }
        ClientTimers.Timer timer = timers.schedule(delayNs, timeout);
        timeout.timer = timer;
        if (timer == null) {
            timeout.orphan(delayNs);
        }
        return timeout.handle;
    }

    /** Cancels and returns the pending timeouts. */
    Set<Object> stop() {
        stopped = true;
        Set<Object> cancelled = new HashSet<>();
        for (Timeout timeout : pending) {
            if (timeout.cancel()) {
                cancelled.add(timeout.handle);
            }
        }
        return cancelled;
    }

    private final class Timeout implements ClientTimers.Task {
        private final AtomicReference<State> state = new AtomicReference<>(State.PENDING);
        private final Object task;
        private final Object handle;
        private volatile ClientTimers.@Nullable Timer timer;

        Timeout(Object task) {
            this.task = task;
            handle = Reflection.implement(timeoutType, (_, method, _) -> switch (method.getName()) {
                case "timer" -> proxy;
                case "task" -> task;
                case "isExpired" -> state.get() == State.EXPIRED;
                case "isCancelled" -> state.get() == State.CANCELLED;
                case "cancel" -> cancel();
                default -> throw new UnsupportedOperationException(method.toString());
            });
        }

        private boolean end(State outcome) {
            return state.compareAndSet(State.PENDING, outcome) && pending.remove(this);
        }

        boolean cancel() {
            boolean cancelled = end(State.CANCELLED);
            ClientTimers.Timer scheduled = timer;
            if (scheduled != null) {
                scheduled.cancel();
            }
            return cancelled;
        }

        @Override
        public void expire() {
            try {
                if (end(State.EXPIRED) && workers.stream().noneMatch(ScheduledExecutorService::isShutdown)) {
                    Reflection.call(run, task, handle);
                }
            } catch (Throwable e) {
                LOG.log(Level.WARNING, "A client's timer task failed: " + task, e);
            }
        }

        @Override
        public void orphan(long remainingNs) {
            Object expiry = Reflection.implement(taskType, (_, _, _) -> {
                expire();
                return null;
            });
            try {
                Reflection.call(newTimeout, original, expiry, remainingNs, TimeUnit.NANOSECONDS);
            } catch (Throwable e) {
                LOG.log(Level.DEBUG, "The client's own timer is stopped, so a timeout is cancelled", e);
                cancel();
            }
        }
    }
}
