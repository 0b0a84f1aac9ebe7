package io.clusterjar.spring;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.recovery.BlockedPoll;
import io.clusterjar.frameworks.recovery.Polling;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.stream.Subscription;
import org.springframework.data.redis.stream.Task;

/**
 * Recovers the stream listeners of a container, or that of a subscription bean. By default, Spring cancels a listener
 * at its first error. A read that began before the cleanup can still fail, so the server ends it as its timeout would.
 * Only a listener that has failed is then restarted.
 */
final class StreamListenerRecovery implements RecoverableClient, ApplicationListener<ApplicationContextEvent> {
    /** The wait for a step that may never come. It exceeds Spring's default poll timeout of 2s. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(3);

    /** The time in which a listener reacts to the cleanup, if its address is a proxy for the deployment. */
    private static final Duration OTHER_ADDRESS_TIMEOUT = Duration.ofMillis(250);

    private final Reflected bean;
    private final RedisDeployment deployment;
    private final ConfigurableApplicationContext context;
    private final Supplier<Stream<StreamListenerTask>> allListeners;

    /** The listeners of the whole application when the last test began. Null before the first cleanup has ended. */
    private volatile @Nullable Set<Task> known;

    /** The container, if it was running when the last test began. */
    private volatile @Nullable Lifecycle container;

    private volatile long clockBeforeCleanupMs;
    private volatile boolean hadCancelledRead;
    private volatile boolean contextPaused;
    private volatile boolean containerPaused;

    StreamListenerRecovery(
            Object bean,
            RedisDeployment deployment,
            ConfigurableApplicationContext context,
            Supplier<Stream<StreamListenerTask>> allListeners) {
        this.context = context;
        this.bean = new Reflected(bean);
        this.deployment = deployment;
        this.allListeners = allListeners;
        StreamPolls.runIfSupported(() -> StreamPolls.of(new Reflected(bean)));
    }

    /** Spring 7 stops the beans of a cached context while a test class with another context runs. */
    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        Lifecycle watched = container;
        if (event instanceof ContextStoppedEvent) {
            containerPaused = watched != null && !watched.isRunning();
        } else if (event instanceof ContextStartedEvent) {
            contextPaused = true;
        }
    }

    @Override
    public void beforeCleanup(boolean afterFault) {
        clockBeforeCleanupMs = nowMs();
        for (StreamListenerTask listener : StreamListenerTask.watch(bean)) {
            if (isLocal(listener)) {
                listener.failIfThreadEnded();
            }
            if (known == null && (afterFault || contextPaused) && listener.isCancelled()) {
                listener.setFailed(true); // Nothing has recorded why it was cancelled.
            }
        }
        hadCancelledRead = StreamListenerTask.of(bean).stream().anyMatch(it -> it.isCancelled() && it.isReading());
        if (!afterFault && !contextPaused) {
            endLastPolls(); // Before they can take initial data, or fail because their group is deleted.
        }
    }

    private void endLastPolls() {
        List<StreamListenerTask> polling = StreamPolls.of(bean).stream()
                .flatMap(polls -> polls.takeCancelled().stream())
                .filter(it -> (known == null ? it.task().isActive() : it.isReading()) && isLocal(it))
                .filter(it -> !it.hasFailed())
                .toList();
        if (!polling.isEmpty()) {
            LastPolls.end(polling, countReaders(polling, List.of()), deployment);
        }
    }

    /** Counts the listeners of all containers that read one of the same streams, or are {@code aboutToRead} it. */
    private long countReaders(List<StreamListenerTask> streams, List<StreamListenerTask> aboutToRead) {
        return Stream.concat(aboutToRead.stream(), allListeners.get().filter(StreamListenerTask::isReading))
                .distinct()
                .filter(it -> streams.stream().anyMatch(other -> Arrays.equals(it.key(), other.key())))
                .filter(it -> !it.isCancelled() && isLocal(it))
                .count();
    }

    /** The first cleanup can delete a group. On real servers, a reader sees every cleanup delete its stream. */
    @Override
    public boolean needsRecovery() {
        boolean always = known == null || hadCancelledRead || deployment.engine() == NodeEngine.PROCESS;
        return contextPaused
                || StreamListenerTask.of(bean).stream()
                        .anyMatch(it ->
                                (always || it.hasFailed() || (!it.isCancelled() && isInTheFuture(it))) && isLocal(it));
    }

    private boolean isInTheFuture(StreamListenerTask listener) {
        return listener.isAheadOf(nowMs()) || (listener.isReadingLatest() && clockBeforeCleanupMs > nowMs());
    }

    @Override
    public void recordSubscriptions() {
        List<StreamListenerTask> listeners = StreamListenerTask.of(bean);
        if (!context.isRunning()) {
            return;
        }
        // A failure at another server, without a fault here, is the application's to handle.
        listeners.stream().filter(it -> it.hasFailed() && !isLocal(it)).forEach(it -> it.setFailed(false));
        if (known == null || listeners.stream().noneMatch(StreamListenerTask::hasFailed)) {
            known = allListeners.get().map(StreamListenerTask::task).collect(Collectors.toSet());
            container = listeners.stream()
                    .filter(StreamListenerRecovery::isWanted)
                    .map(it -> it.container().as(Lifecycle.class))
                    .findFirst()
                    .orElse(null);
        }
    }

    @Override
    public void recover() {
        if (!context.isRunning()) {
            return;
        }
        boolean afterPause = contextPaused;
        contextPaused = false;
        List<StreamListenerTask> all = StreamListenerTask.watch(bean);
        if (afterPause) {
            markSkipped(all);
        }
        endLastPolls();
        List<StreamListenerTask> local = all.stream().filter(this::isLocal).toList();
        all.forEach(it -> it.onCleanup(local.contains(it) ? nowMs() : Long.MAX_VALUE));
        List<StreamListenerTask> pending = new ArrayList<>(all);
        Map<StreamListenerTask, Integer> endedPolls = new HashMap<>();
        BooleanSupplier advance = () -> {
            pending.removeIf(it -> advance(it, endedPolls));
            return pending.isEmpty();
        };
        String ended = "its stream listeners have ended the reads and handlers of the last test";
        Polling.atMost(OTHER_ADDRESS_TIMEOUT, ended, advance);
        pending.removeIf(it -> !local.contains(it) && !it.hasFailed());
        // A pause shuts Lettuce down. A connection attempt that was in progress then never completes, and Spring's
        // wait for most kinds of connection ignores an interrupt.
        List<StreamListenerTask> abandoned = new ArrayList<>();
        if (afterPause && !Polling.atMost(STEP_TIMEOUT, ended, advance)) {
            pending.forEach(StreamListenerTask::interruptOldRead);
            if (!Polling.atMost(STEP_TIMEOUT, ended, advance)) {
                abandoned.addAll(pending);
                abandoned.removeIf(it -> !it.abandonOldRead());
            }
        }
        Polling.until(ended, advance);
        Polling.until(
                "its executor has another thread for a listener whose thread waits for a closed client",
                () -> abandoned.stream().allMatch(it -> it.isCancelled() || it.reads() > 0));
        // A listener without a group misses the entries before its next read. It never blocks without a poll timeout.
        Polling.atMost(
                STEP_TIMEOUT,
                "its stream listeners read",
                () -> all.stream()
                        .allMatch(it -> it.isCancelled()
                                || !isWanted(it)
                                || it.reads() > 2
                                || BlockedPoll.of(it.key(), deployment).size()
                                        >= expectedPolls(it, local, endedPolls.getOrDefault(it, 0))));
        requireReads(local);
    }

    /** When a container starts again, it skips the listeners that are still in their last read. */
    private void markSkipped(List<StreamListenerTask> listeners) {
        Lifecycle paused = containerPaused ? container : null;
        containerPaused = false;
        if (paused != null && bean.value() instanceof Subscription && !paused.isRunning()) {
            paused.start(); // Spring Boot 4.0 does not.
        }
        if (paused != null || known == null) {
            // A task that the container has just submitted would otherwise run on two threads.
            List<StreamListenerTask> inactive = new ArrayList<>(listeners);
            Polling.atMost(STEP_TIMEOUT, "Spring has started its stream listeners", () -> {
                inactive.removeIf(it -> it.task().isActive() || !isWanted(it));
                return inactive.isEmpty();
            });
            listeners.forEach(it -> it.setFailed(it.isCancelled()));
        }
    }

    /** Takes the next step. Returns true if nothing of the last test can still fail, or take an entry. */
    private boolean advance(StreamListenerTask listener, Map<StreamListenerTask, Integer> endedPolls) {
        if (listener.reads() > 0) {
            return true;
        }
        listener.failIfThreadEnded();
        if (listener.task().isActive()) {
            List<BlockedPoll> polls = BlockedPoll.of(listener.key(), deployment);
            endedPolls.merge(listener, polls.size(), Math::max);
            polls.forEach(BlockedPoll::timeOut);
            return false;
        }
        if (listener.hasFailed() && listener.isCancelled()) {
            listener.setFailed(false);
            Set<Task> before = Objects.requireNonNullElse(known, Set.of());
            Supplier<Stream<StreamListenerTask>> successors = () -> allListeners
                    .get()
                    .filter(it -> it != listener && !before.contains(it.task()) && it.sharesEntriesWith(listener));
            if (isWanted(listener)
                    && successors
                            .get()
                            .noneMatch(it -> it.isTwinOf(listener) || (known != null && !it.isCancelled()))) {
                listener.restart(() -> successors.get().anyMatch(it -> it.isTwinOf(listener) && !it.isCancelled()));
            }
        }
        return true;
    }

    /** Includes other readers of the stream, whose polls have ended together with that of the listener. */
    private long expectedPolls(StreamListenerTask listener, List<StreamListenerTask> local, int ended) {
        return Math.max(ended, countReaders(List.of(listener), local));
    }

    private static void requireReads(List<StreamListenerTask> listeners) {
        Throwable failure = null;
        for (StreamListenerTask listener : listeners) {
            if (listener.error() != null) {
                failure = listener.error();
                listener.setFailed(false); // Another restart would fail in the same way.
            }
        }
        if (failure != null) {
            throw new IllegalStateException(
                    "Its stream listener cannot read. A cleanup keeps only the consumer groups in initialData, such as"
                            + " 'XGROUP CREATE key group $ MKSTREAM'. The error is: "
                            + NestedExceptionUtils.getMostSpecificCause(failure).getMessage(),
                    failure);
        }
    }

    /** Returns false if the application has removed the listener, or stopped its container. */
    private static boolean isWanted(StreamListenerTask listener) {
        return listener.container().field("running").isTrue()
                && StreamListenerTask.of(listener.container()).contains(listener);
    }

    /** Returns true if the listener has an address of the deployment, or has followed a jump of its clock. */
    private boolean isLocal(StreamListenerTask listener) {
        return !ConnectionFactoryRecovery.hasOtherAddress(StreamPolls.factoryOf(listener.container()), deployment)
                || (listener.isAheadOf(nowMs() + 1) && !listener.isAheadOf(clockBeforeCleanupMs + 1));
    }

    private long nowMs() {
        return deployment.clock().asJavaClock().millis();
    }
}
