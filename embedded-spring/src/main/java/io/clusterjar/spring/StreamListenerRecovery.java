package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.recovery.Polling;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.clusterjar.frameworks.recovery.Reflected;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.stream.Task;

/**
 * Restarts the stream listeners of a container bean, or that of a subscription bean. By default, Spring cancels a
 * listener at its first error. One that still runs is restarted too, because its current read can time out later.
 */
final class StreamListenerRecovery implements RecoverableClient, ApplicationListener<ContextStartedEvent> {
    /** A group read after this ID returns at once, and consumes nothing. */
    private static final ReadOffset END = ReadOffset.from(Long.MAX_VALUE + "-0");

    /** The wait for a restarted listener to block. It never does without a poll timeout, or on another server. */
    private static final Duration FIRST_READ_TIMEOUT = Duration.ofSeconds(1);

    private static final Pattern BLOCKED_READER = Pattern.compile("(?m)^id=(\\d+) .* flags=\\w*b.* cmd=xread");

    private final Reflected bean;
    private final RedisDeployment deployment;
    private final ConfigurableApplicationContext context;

    /** The listeners that were running when the last test began. Null before the first cleanup. */
    private @Nullable List<Task> recorded;

    /** True from each start of the context to the next recovery. */
    private volatile boolean contextStarted = true;

    private record Reader(ClusterNode node, String clientId) {}

    StreamListenerRecovery(Object bean, RedisDeployment deployment, ConfigurableApplicationContext context) {
        this.context = context;
        this.bean = new Reflected(bean);
        this.deployment = deployment;
    }

    /** When Spring 7 restarts a paused context, a container skips the listeners that are still in their last read. */
    @Override
    public void onApplicationEvent(ContextStartedEvent event) {
        contextStarted = true;
    }

    /** The first cleanup can delete a group. On real servers, a reader sees every cleanup delete its stream. */
    @Override
    public boolean needsRecovery() {
        return contextStarted || deployment.engine() == NodeEngine.PROCESS;
    }

    @Override
    public void recordSubscriptions() {
        if (context.isRunning()) {
            recorded = tasks().stream().filter(Task::isActive).toList();
        }
    }

    @Override
    public void recover() {
        if (!context.isRunning()) {
            return;
        }
        contextStarted = false;
        List<Task> expected = recorded;
        List<Task> tasks = tasks().stream()
                .filter(task -> task.getState() != Task.State.CREATED)
                .filter(task -> expected == null || expected.contains(task) || task.isActive())
                .toList();
        Map<Task, RuntimeException> failures = new LinkedHashMap<>();
        tasks.forEach(task -> checkGroup(task).ifPresent(failure -> failures.put(task, failure)));
        restart(tasks.stream().filter(task -> !failures.containsKey(task)).toList());
        if (!failures.isEmpty()) {
            throw failures.values().iterator().next();
        }
    }

    private List<Task> tasks() {
        List<Reflected> subscriptions =
                bean.hasField("subscriptions") && bean.field("running").isTrue()
                        ? bean.field("subscriptions").elements()
                        : List.of(bean);
        return subscriptions.stream()
                .filter(subscription -> subscription.isA("TaskSubscription"))
                .map(subscription -> subscription.field("task").as(Task.class))
                .toList();
    }

    private static Optional<RuntimeException> checkGroup(Task task) {
        Reflected fields = new Reflected(task);
        try {
            Object consumer = fields.field("pollState").field("consumer").value(); // An Optional in older versions.
            if (consumer != null && !consumer.equals(Optional.empty())) {
                fields.field("readFunction").call("apply", END);
            }
            return Optional.empty();
        } catch (DataAccessException e) {
            return Optional.of(new IllegalStateException(
                    "Its stream listener cannot read. A cleanup keeps only the consumer groups in initialData, such as"
                            + " 'XGROUP CREATE key group $ MKSTREAM'. The error is: "
                            + e.getMostSpecificCause().getMessage(),
                    e));
        }
    }

    private void restart(List<Task> tasks) {
        tasks.forEach(Task::cancel);
        Polling.until("its stream listeners have stopped", () -> {
            if (tasks.stream()
                    .noneMatch(
                            task -> new Reflected(task).field("isInEventLoop").isTrue())) {
                return true;
            }
            blockedReaders().forEach(it -> Handles.server(it.node()).administer("CLIENT", "UNBLOCK", it.clientId()));
            return false;
        });
        int others = blockedReaders().size();
        Executor executor = bean.hasField("taskExecutor")
                ? bean.field("taskExecutor").as(Executor.class)
                : new SimpleAsyncTaskExecutor();
        tasks.forEach(executor::execute);
        Polling.until("its stream listeners have started", () -> tasks.stream().allMatch(Task::isActive));
        // A listener without a group misses the entries before its first read.
        Polling.atMost(
                FIRST_READ_TIMEOUT,
                "its stream listeners read",
                () -> blockedReaders().size() >= others + tasks.size());
    }

    /** Returns no reader of an external server, which other programs may use. */
    private List<Reader> blockedReaders() {
        return deployment.nodes().stream()
                .filter(node -> deployment.engine() != NodeEngine.EXTERNAL && node.isRunning())
                .flatMap(node -> BLOCKED_READER
                        .matcher(String.valueOf(Handles.server(node).administer("CLIENT", "LIST")))
                        .results()
                        .map(match -> new Reader(node, match.group(1))))
                .toList();
    }
}
