package io.clusterjar.spring;

import io.clusterjar.frameworks.recovery.Reflected;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.stream.Task;

/** The polling task of one stream listener, with the state that Spring Data does not expose. */
record StreamListenerTask(Task task) {
    /** A group read after this ID returns at once, and consumes nothing. */
    private static final ReadOffset END = ReadOffset.from(Long.MAX_VALUE + "-0");

    private static final Pattern ENTRY_ID = Pattern.compile("(\\d{1,18})-\\d+");
    private static final String CANCELS = "cancelSubscriptionOnError";

    /** Keeps the listener's decision whether an error cancels it, and records that one did. */
    private record ErrorWatcher(Task task, Reflected decision, AtomicBoolean failed) implements Predicate<Throwable> {
        @Override
        public boolean test(Throwable error) {
            boolean cancels = decision.call("test", error).isTrue();
            if (cancels && task.isActive()) {
                failed.set(true);
            }
            return cancels;
        }
    }

    /** Begins to distinguish a cancellation by an error from one by the application. */
    void watchErrors() {
        Reflected decision = field(CANCELS);
        if (!(decision.value() instanceof ErrorWatcher)) {
            new Reflected(task).set(CANCELS, new ErrorWatcher(task, decision, new AtomicBoolean()));
        }
    }

    boolean hasFailed() {
        return field(CANCELS).value() instanceof ErrorWatcher watcher
                && watcher.failed().get();
    }

    /** Makes the task end after its current read, and clears {@link #hasFailed}. */
    void cancel() {
        task.cancel();
        if (field(CANCELS).value() instanceof ErrorWatcher watcher) {
            watcher.failed().set(false);
        }
    }

    boolean isCancelledBy(Throwable error) {
        return field(CANCELS).call("test", error).isTrue();
    }

    boolean isPolling() {
        return field("isInEventLoop").isTrue();
    }

    /** Returns true if the listener would skip an entry that is added now, as after a test with a clock jump. */
    boolean isAheadOf(long nowMs) {
        Matcher id = ENTRY_ID.matcher(
                field("pollState").field("currentOffset").as(ReadOffset.class).getOffset());
        return id.matches() && Long.parseLong(id.group(1)) >= nowMs;
    }

    void rewindTo(long nowMs) {
        if (isAheadOf(nowMs)) {
            field("pollState").call("updateReadOffset", (nowMs - 1) + "-" + Long.MAX_VALUE);
        }
    }

    /** Throws {@link DataAccessException} if the listener has a consumer group that it cannot read. */
    void checkGroup() {
        Object consumer = field("pollState").field("consumer").value(); // An Optional in older versions.
        if (consumer != null && !consumer.equals(Optional.empty())) {
            field("readFunction").call("apply", END);
        }
    }

    private Reflected field(String name) {
        return new Reflected(task).field(name);
    }
}
