package io.clusterjar.spring;

import io.clusterjar.frameworks.Reflected;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConnection;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.stream.Task;
import org.springframework.util.ReflectionUtils;

/**
 * The connection factory of a stream container's private template, which passes each poll to its {@link
 * StreamListenerTask}. All other collaborators of a task are in final fields, and JDK 26 warns about a write to those.
 *
 * <p>Until the first cleanup, it only records the tasks, because a container forgets a removed one during its last poll.
 * From then on, a task first gets a placeholder for a connection, because only the arguments of its read identify it.
 * {@link StreamListenerTask#poll} then repeats the read with a real connection. Thread-safe.
 */
final class StreamPolls implements RedisConnectionFactory {
    private final Reflected container;
    private final RedisConnectionFactory factory;
    private final Map<Task, StreamListenerTask> listeners = new LinkedHashMap<>();
    private volatile boolean intercepts;

    /** Bound during a read that needs a real connection. */
    private final ScopedValue<Boolean> connects = ScopedValue.newInstance();

    private StreamPolls(Reflected container) {
        this.container = container;
        factory = factoryOf(container);
    }

    /** Returns the polls of a container, or of a subscription's container, and records its tasks from now on. */
    static Optional<StreamPolls> of(Reflected owner) {
        Reflected container = StreamListenerTask.containerOf(owner);
        if (!container.isA("DefaultStreamMessageListenerContainer")) {
            return Optional.empty();
        }
        if (templateOf(container).getConnectionFactory() instanceof StreamPolls installed) {
            return Optional.of(installed);
        }
        StreamPolls polls = new StreamPolls(container);
        templateOf(container).setConnectionFactory(polls);
        polls.recordTasks();
        return Optional.of(polls);
    }

    /** Returns false if a step outside a cleanup cannot read a field, as of a mock. The cleanup warns about it. */
    static boolean runIfSupported(Runnable step) {
        try {
            step.run();
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }

    /** Returns the listener of a task. It is always the same object once the container's tasks are recorded. */
    static StreamListenerTask listenerOf(Task task) {
        StreamListenerTask created = new StreamListenerTask(task);
        return templateOf(created.container()).getConnectionFactory() instanceof StreamPolls polls
                ? polls.register(task)
                : created;
    }

    /** Returns the factory that the application has given to a container. */
    static RedisConnectionFactory factoryOf(Reflected container) {
        RedisConnectionFactory current = templateOf(container).getRequiredConnectionFactory();
        return current instanceof StreamPolls polls ? polls.factory : current;
    }

    private static RedisTemplate<?, ?> templateOf(Reflected container) {
        return container.field("template").as(RedisTemplate.class);
    }

    /** Intercepts the next polls. Idempotent. */
    synchronized void intercept() {
        if (!intercepts) {
            intercepts = true;
            StreamListenerTask.tasksOf(container).forEach(task -> register(task).onIntercept());
        }
    }

    private synchronized StreamListenerTask register(Task task) {
        return listeners.computeIfAbsent(task, StreamListenerTask::new);
    }

    private synchronized void recordTasks() {
        List<Task> current = StreamListenerTask.tasksOf(container);
        current.forEach(this::register);
        listeners.keySet().removeIf(task -> !task.isActive() && !current.contains(task));
    }

    /** Returns the cancelled listeners, and forgets those that the application has removed. */
    synchronized List<StreamListenerTask> takeCancelled() {
        List<Task> current = StreamListenerTask.tasksOf(container);
        // Spring does not cancel a task that is removed before its thread has started.
        listeners.keySet().stream().filter(task -> !current.contains(task)).forEach(Task::cancel);
        List<StreamListenerTask> cancelled = listeners.values().stream()
                .filter(StreamListenerTask::isCancelled)
                .toList();
        listeners.keySet().retainAll(current);
        return cancelled;
    }

    /** Runs a read of the container's template with a real connection. */
    <T> T connected(Supplier<T> read) {
        return ScopedValue.where(connects, true).call(read::get);
    }

    @Override
    public RedisConnection getConnection() {
        if (connects.isBound() || !runIfSupported(this::recordTasks) || !intercepts) {
            return factory.getConnection();
        }
        return (RedisConnection) Proxy.newProxyInstance(
                RedisConnection.class.getClassLoader(), new Class<?>[] {RedisConnection.class}, this::onCall);
    }

    private @Nullable Object onCall(Object placeholder, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "streamCommands" -> placeholder;
            case "isPipelined" -> false;
            case "close" -> null;
            case "xRead", "xReadGroup" -> onRead(method, arguments);
            default -> forward(method, arguments);
        };
    }

    private @Nullable Object onRead(Method method, Object[] arguments) {
        StreamOffset<?> stream = ((StreamOffset<?>[]) arguments[arguments.length - 1])[0];
        List<StreamListenerTask> readers = readersOf(stream);
        if (readers.isEmpty() && !hasListenerOf(stream)) {
            Thread.currentThread().interrupt(); // Ends a task that was removed before its first poll.
            return List.of();
        }
        return switch (readers.size()) {
            case 0 -> forward(method, arguments);
            case 1 -> new DeferredPoll(readers.getFirst());
            default -> List.of(); // The task polls again, with an offset object of its own.
        };
    }

    private synchronized List<StreamListenerTask> readersOf(StreamOffset<?> stream) {
        StreamListenerTask.tasksOf(container).forEach(this::register);
        List<StreamListenerTask> readers =
                listeners.values().stream().filter(it -> it.owns(stream)).toList();
        if (readers.size() > 1) {
            readers.forEach(it -> it.copyOffset(stream.getOffset()));
        }
        return readers;
    }

    @SuppressWarnings("ReferenceEquality") // Each task serializes its key once.
    private synchronized boolean hasListenerOf(StreamOffset<?> stream) {
        return listeners.values().stream().anyMatch(it -> it.key() == stream.getKey());
    }

    private @Nullable Object forward(Method method, Object[] arguments) {
        try (RedisConnection connection = factory.getConnection()) {
            return ReflectionUtils.invokeMethod(method, connection, arguments);
        }
    }

    @Override
    public RedisClusterConnection getClusterConnection() {
        return factory.getClusterConnection();
    }

    @Override
    public RedisSentinelConnection getSentinelConnection() {
        return factory.getSentinelConnection();
    }

    @Override
    public boolean getConvertPipelineAndTxResults() {
        return factory.getConvertPipelineAndTxResults();
    }

    @Override
    public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException e) {
        return factory.translateExceptionIfPossible(e);
    }

    /** An empty reply that polls at its first use. The placeholder would wrap a Kotlin handler's checked exception. */
    private final class DeferredPoll extends AbstractList<Object> {
        private final StreamListenerTask listener;
        private boolean polled;

        DeferredPoll(StreamListenerTask listener) {
            this.listener = listener;
        }

        @Override
        public int size() {
            if (!polled) {
                polled = true;
                listener.poll(StreamPolls.this);
            }
            return 0;
        }

        @Override
        public Object get(int index) {
            throw new IndexOutOfBoundsException(index);
        }
    }
}
