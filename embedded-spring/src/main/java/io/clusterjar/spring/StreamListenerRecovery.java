package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.recovery.Polling;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.clusterjar.frameworks.recovery.Reflected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.stream.Task;

/**
 * Restarts the stream listeners of a container, or that of a subscription bean. By default, Spring cancels a
 * listener at its first error. One that still runs is restarted too, because its current read can time out later.
 */
final class StreamListenerRecovery implements RecoverableClient, ApplicationListener<ContextStartedEvent> {
    /** The wait for a restarted listener to block. It never does without a poll timeout, or on another server. */
    private static final Duration FIRST_READ_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration THREAD_START_TIMEOUT = Duration.ofMillis(250);

    /** Longer than Spring's default poll timeout of 2s. */
    private static final Duration LAST_READ_TIMEOUT = Duration.ofSeconds(3);

    private static final Pattern BLOCKED_READER = Pattern.compile("(?m)^id=(\\d+) .* flags=\\w*b.* cmd=xread");

    private final Reflected bean;
    private final RedisDeployment deployment;
    private final ConfigurableApplicationContext context;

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
        return contextStarted
                || deployment.engine() == NodeEngine.PROCESS
                || listeners().stream().anyMatch(it -> it.hasFailed() || (it.isRunning() && it.isAheadOf(nowMs())));
    }

    @Override
    public void recordSubscriptions() {
        listeners().forEach(StreamListenerTask::watchErrors);
    }

    @Override
    public void recover() {
        if (!context.isRunning()) {
            return;
        }
        if (contextStarted) { // A task that Spring has just submitted would otherwise run on two threads.
            Polling.atMost(THREAD_START_TIMEOUT, "Spring has started its stream listeners", () -> listeners().stream()
                    .allMatch(StreamListenerTask::isPolling));
        }
        List<StreamListenerTask> listeners = listeners().stream()
                .filter(it -> it.task().getState() != Task.State.CREATED)
                .toList();
        // The others are only stopped, so that their last read does not take an entry of the next test.
        List<StreamListenerTask> toRestart = listeners.stream()
                .filter(it -> contextStarted || it.isRunning() || it.hasFailed())
                .toList();
        boolean mayHaveBeenPaused = contextStarted;
        contextStarted = false;
        String stopped = "its stream listeners have stopped";
        // A pause shuts Lettuce down. A master/replica connection that was being opened then waits for ever.
        if (mayHaveBeenPaused && !Polling.atMost(LAST_READ_TIMEOUT, stopped, () -> tryStop(listeners))) {
            listeners.forEach(StreamListenerTask::interruptRead);
        }
        Polling.until(stopped, () -> tryStop(listeners));
        List<StreamListenerTask> restarted = new ArrayList<>();
        DataAccessException failure = null;
        for (StreamListenerTask listener : toRestart) {
            try {
                listener.checkGroup();
                restarted.add(listener);
            } catch (DataAccessException e) {
                failure = e;
                if (!listener.isCancelledBy(e)) {
                    restarted.add(listener);
                }
            }
        }
        start(restarted);
        if (failure != null) {
            throw new IllegalStateException(
                    "Its stream listener cannot read. A cleanup keeps only the consumer groups in initialData, such as"
                            + " 'XGROUP CREATE key group $ MKSTREAM'. The error is: "
                            + failure.getMostSpecificCause().getMessage(),
                    failure);
        }
    }

    private long nowMs() {
        return deployment.clock().asJavaClock().millis();
    }

    private List<StreamListenerTask> listeners() {
        List<Reflected> subscriptions =
                bean.hasField("subscriptions") && bean.field("running").isTrue()
                        ? bean.field("subscriptions").elements()
                        : List.of(bean);
        return subscriptions.stream()
                .filter(subscription -> subscription.isA("TaskSubscription"))
                .map(subscription ->
                        new StreamListenerTask(subscription.field("task").as(Task.class)))
                .toList();
    }

    /** Returns true if all listeners have stopped. */
    private boolean tryStop(List<StreamListenerTask> listeners) {
        listeners.forEach(StreamListenerTask::cancel);
        if (listeners.stream().noneMatch(StreamListenerTask::isPolling)) {
            return true;
        }
        blockedReaders().forEach(it -> Handles.server(it.node()).administer("CLIENT", "UNBLOCK", it.clientId()));
        return false;
    }

    private void start(List<StreamListenerTask> listeners) {
        int expectedReaders = blockedReaders().size() + listeners.size();
        Executor executor = bean.hasField("taskExecutor")
                ? bean.field("taskExecutor").as(Executor.class)
                : new SimpleAsyncTaskExecutor();
        for (StreamListenerTask listener : listeners) {
            listener.rewindTo(nowMs());
            listener.watchReads();
            executor.execute(listener.task());
        }
        Polling.until("its stream listeners have started", () -> listeners.stream()
                .allMatch(it -> it.isRunning() || it.hasFailed()));
        // A listener without a group misses the entries before its first read.
        Polling.atMost(
                FIRST_READ_TIMEOUT,
                "its stream listeners read",
                () -> blockedReaders().size() >= expectedReaders);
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
