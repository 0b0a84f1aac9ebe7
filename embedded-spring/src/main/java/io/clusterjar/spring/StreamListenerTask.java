package io.clusterjar.spring;

import io.clusterjar.frameworks.recovery.Reflected;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.stream.Task;

/** The polling task of one stream listener, with the state that Spring Data does not expose. */
record StreamListenerTask(Task task) {
    /** A group read after this ID returns at once, and consumes nothing. */
    private static final ReadOffset END = ReadOffset.from(Long.MAX_VALUE + "-0");

    private static final Pattern ENTRY_ID = Pattern.compile("(\\d{1,18})-\\d+");
    private static final String CANCELS = "cancelSubscriptionOnError";
    private static final String READ = "readFunction";

    /** Keeps the listener's decision whether an error cancels it, and records that one did. */
    private record ErrorWatcher(StreamListenerTask listener, Reflected decision, AtomicBoolean failed)
            implements Predicate<Throwable> {
        @Override
        public boolean test(Throwable error) {
            boolean cancels = decision.call("test", error).isTrue();
            if (cancels && listener.isRunning()) {
                failed.set(true);
            }
            return cancels;
        }
    }

    /** Performs the listener's reads, and knows the thread that is in one. Thread-safe. */
    private static final class ReadWatcher implements Function<Object, Object> {
        private final Function<Object, Object> read;
        private @Nullable Thread reader;

        ReadWatcher(Function<Object, Object> read) {
            this.read = read;
        }

        @Override
        public Object apply(Object offset) {
            setReader(Thread.currentThread());
            try {
                return read.apply(offset);
            } finally {
                setReader(null);
            }
        }

        private synchronized void setReader(@Nullable Thread thread) {
            reader = thread;
        }

        synchronized void interrupt() {
            if (reader != null) {
                reader.interrupt();
            }
        }
    }

    /** Makes the later reads subject to {@link #interruptRead}. */
    @SuppressWarnings("unchecked") // The watcher passes on the argument and the result unchanged.
    void watchReads() {
        Reflected read = field(READ);
        if (!(read.value() instanceof ReadWatcher)) {
            new Reflected(task).set(READ, new ReadWatcher(read.as(Function.class)));
        }
    }

    /** Interrupts the task if it is reading, but not while the application handles an entry. */
    void interruptRead() {
        if (field(READ).value() instanceof ReadWatcher watcher) {
            watcher.interrupt();
        }
    }

    /** Begins to distinguish a cancellation by an error from one by the application. */
    void watchErrors() {
        Reflected decision = field(CANCELS);
        if (!(decision.value() instanceof ErrorWatcher)) {
            new Reflected(task).set(CANCELS, new ErrorWatcher(this, decision, new AtomicBoolean()));
        }
    }

    /** Returns false as soon as the task is cancelled. {@link Task#isActive} is true until its last read ends. */
    boolean isRunning() {
        return task.getState() == Task.State.RUNNING;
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
            field(READ).call("apply", END);
        }
    }

    private Reflected field(String name) {
        return new Reflected(task).field(name);
    }
}
