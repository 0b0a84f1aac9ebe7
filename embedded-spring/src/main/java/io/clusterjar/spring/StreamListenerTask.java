package io.clusterjar.spring;

import io.clusterjar.frameworks.Reflected;
import java.lang.invoke.MethodHandles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.stream.ByteRecord;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.Record;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.stream.StreamListener;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.Task;
import org.springframework.util.ErrorHandler;

/**
 * The polling task of one stream listener, with the state that Spring Data does not expose. After {@link #watch}, the
 * task's reads and errors pass through this object. The task's thread and the cleanup share it.
 */
final class StreamListenerTask {
    private static final Pattern ENTRY_ID = Pattern.compile("(\\d{1,18})-\\d+");

    private final Task task;
    private final Function<ReadOffset, List<ByteRecord>> read;
    private final byte[] key;
    private final StreamListener<Object, Record<Object, ?>> handler;
    private final Predicate<Throwable> cancels;
    private final ErrorHandler errorHandler;
    private volatile boolean watched;
    private @Nullable Thread reader;

    /** True if the task has ended, or is about to, although the application has not cancelled it. */
    private volatile boolean failed;

    /** True during a poll that began before the interception. Its errors are unknown, so a cancellation is one. */
    private volatile boolean inUnseenPoll;

    /** True from the start of a poll until it returns normally. */
    private volatile boolean inPoll;

    private volatile @Nullable Throwable error;
    private volatile long cleanupAtMs = Long.MAX_VALUE;
    private final AtomicLong reads = new AtomicLong();
    private volatile BooleanSupplier replaced = () -> false;

    @SuppressWarnings("unchecked") // The types of Spring's fields.
    StreamListenerTask(Task task) {
        this.task = task;
        Reflected fields = new Reflected(task);
        read = fields.field("readFunction").as(Function.class);
        key = new Reflected(read).fieldOfType(byte[].class).as(byte[].class);
        handler = fields.field("listener").as(StreamListener.class);
        cancels = fields.field("cancelSubscriptionOnError").as(Predicate.class);
        errorHandler = fields.field("errorHandler").as(ErrorHandler.class);
    }

    /** Returns the listeners of a container, or that of a subscription. Other objects, such as mocks, have none. */
    static List<StreamListenerTask> of(Reflected owner) {
        return tasksOf(owner).stream().map(StreamPolls::listenerOf).toList();
    }

    static List<Task> tasksOf(Reflected owner) {
        if (owner.isA("TaskSubscription")) {
            return List.of(owner.field("task").as(Task.class));
        }
        return owner.isA("DefaultStreamMessageListenerContainer")
                ? owner.field("subscriptions").elements().stream()
                        .flatMap(it -> tasksOf(it).stream())
                        .toList()
                : List.of();
    }

    /** Returns the listeners, which from now on distinguish a cancellation by an error from one by the application. */
    static List<StreamListenerTask> watch(Reflected owner) {
        StreamPolls.of(owner).ifPresent(StreamPolls::intercept);
        List<StreamListenerTask> listeners = of(owner);
        listeners.forEach(it -> it.watched = true);
        return listeners;
    }

    /** Returns all listeners of a container, or of a subscription's container. */
    static Stream<StreamListenerTask> withSiblings(Reflected owner) {
        return of(containerOf(owner)).stream();
    }

    static Reflected containerOf(Reflected owner) {
        return owner.isA("TaskSubscription") ? of(owner).getFirst().container() : owner;
    }

    Task task() {
        return task;
    }

    Reflected container() {
        return new Reflected(read).fieldOfType(StreamMessageListenerContainer.class);
    }

    byte[] key() {
        return key;
    }

    /** Returns true if the argument of a read consists of this task's own key and offset objects. */
    @SuppressWarnings("ReferenceEquality") // Other tasks can have equal ones.
    boolean owns(StreamOffset<?> stream) {
        return stream.getKey() == key && stream.getOffset() == offset();
    }

    /** Replaces an offset object that another task shares with an equal one, unless the task has advanced. */
    void copyOffset(ReadOffset shared) {
        Object state = field("pollState").as(Object.class);
        try {
            MethodHandles.privateLookupIn(state.getClass(), MethodHandles.lookup())
                    .findVarHandle(state.getClass(), "currentOffset", ReadOffset.class)
                    .compareAndSet(state, shared, ReadOffset.from(shared.getOffset()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Spring Data Redis is not supported: " + e, e);
        }
    }

    void onIntercept() {
        inUnseenPoll = task.getState() == Task.State.RUNNING;
    }

    void poll(StreamPolls polls) {
        inUnseenPoll = false;
        inPoll = true;
        readAndDeliver(polls);
        inPoll = false;
    }

    /** Marks the task as failed if an uncaught exception has ended its thread. Spring still reports it as active. */
    void failIfThreadEnded() {
        if (inPoll && !field("isInEventLoop").isTrue() && !isCancelled()) {
            failed = true;
            task.cancel();
        }
    }

    /** Reads and delivers one batch as Spring's {@code StreamPollTask} does, which does not record why it cancels. */
    @SuppressWarnings("unchecked") // The handler accepts what the task converts.
    private void readAndDeliver(StreamPolls polls) {
        List<ByteRecord> entries;
        try {
            entries = polls.connected(this::readEntries);
        } catch (RuntimeException e) {
            handleReadError(e);
            return;
        }
        for (ByteRecord entry : entries) {
            try {
                field("pollState").call("updateReadOffset", entry.getId().getValue());
                handler.onMessage(
                        new Reflected(task).call("convertRecord", entry).as(Record.class));
            } catch (RuntimeException e) {
                if (handleError(e)) {
                    return;
                }
            }
        }
    }

    /** If the error handler throws, the thread ends. Spring would pass an unchecked exception to the handler again. */
    private void handleReadError(RuntimeException thrown) {
        try {
            handleError(thrown);
        } catch (RuntimeException e) {
            throwUndeclared(new ExecutionException(e));
        }
    }

    @SuppressWarnings("unchecked") // The caller infers RuntimeException.
    private static <T extends Exception> void throwUndeclared(Exception checked) throws T {
        throw (T) checked;
    }

    /** Returns true if the error has cancelled the task. */
    private boolean handleError(RuntimeException thrown) {
        boolean cancelled = cancels.test(thrown);
        if (cancelled) {
            if (watched && !isCancelled()) {
                failed = true;
            }
            task.cancel();
        }
        errorHandler.handleError(thrown);
        return cancelled;
    }

    private List<ByteRecord> readEntries() {
        try {
            List<ByteRecord> entries = !cancelIfReplaced() && beginRead() ? read.apply(offset()) : List.of();
            // A group has delivered its entries to no other listener.
            return cancelIfReplaced() && consumer().isEmpty() ? List.of() : entries;
        } catch (RuntimeException e) {
            error = reads.get() > 0 ? e : null;
            throw e;
        } finally {
            synchronized (this) {
                reader = null;
            }
        }
    }

    private boolean cancelIfReplaced() {
        boolean isReplaced = replaced.getAsBoolean();
        if (isReplaced) {
            task.cancel();
        }
        return isReplaced;
    }

    /** Returns false if the task is cancelled, so that no read begins after a cleanup has found none. */
    private synchronized boolean beginRead() {
        if (isCancelled()) {
            return false;
        }
        reader = Thread.currentThread();
        failed = false; // The application or Spring can restart a task too.
        if (reads.getAndIncrement() == 0 && isAheadOf(cleanupAtMs)) {
            field("pollState").call("updateReadOffset", (cleanupAtMs - 1) + "-" + Long.MAX_VALUE);
        }
        return true;
    }

    /** Counts reads and errors from now on. The next read skips no entry that is added from the given time. */
    synchronized void onCleanup(long nowMs) {
        cleanupAtMs = nowMs;
        reads.set(0);
        error = null;
    }

    /** Returns the number of reads that have begun since {@link #onCleanup}. */
    long reads() {
        return reads.get();
    }

    /** Returns the last error of those reads, or null. */
    @Nullable
    Throwable error() {
        return error;
    }

    /** Returns true during a read, which takes an entry even if the task is cancelled. */
    synchronized boolean isReading() {
        return reader != null;
    }

    /** Ends the task if it is in a read that began before the cleanup. Never interrupts the application's handler. */
    synchronized void interruptOldRead() {
        if (reader != null && reads() == 0) {
            failed = failed || !isCancelled();
            task.cancel();
            reader.interrupt();
        }
    }

    /** Marks the task as inactive if a read from before the cleanup still blocks. Returns false if none does. */
    synchronized boolean abandonOldRead() {
        if (reader == null || reads() > 0) {
            return false;
        }
        reader = null;
        new Reflected(task).set("isInEventLoop", false);
        return true;
    }

    /** Runs the task again on its container's executor, until the application replaces it. */
    void restart(BooleanSupplier isReplaced) {
        replaced = isReplaced;
        inPoll = false;
        field("pollState").call("running"); // The application must not find it inactive until its thread starts.
        try {
            container().field("taskExecutor").as(Executor.class).execute(task);
        } catch (RejectedExecutionException e) {
            task.cancel();
            throw e;
        }
    }

    /** Returns true as soon as the task is cancelled. {@link Task#isActive} is true until its last read ends. */
    boolean isCancelled() {
        return task.getState() == Task.State.CANCELLED;
    }

    boolean hasFailed() {
        return failed || (watched && inUnseenPoll && isCancelled());
    }

    void setFailed(boolean failed) {
        this.failed = failed;
        if (isCancelled()) {
            inUnseenPoll = false;
        }
    }

    /** Returns true if the listener would skip an entry that is added now, as after a test with a clock jump. */
    boolean isAheadOf(long nowMs) {
        Matcher id = ENTRY_ID.matcher(offset().getOffset());
        return id.matches() && Long.parseLong(id.group(1)) >= nowMs;
    }

    /** Returns true during a read from {@code $}, for which the server keeps the last ID that the stream had. */
    boolean isReadingLatest() {
        return isReading() && offset().equals(ReadOffset.latest());
    }

    /** Returns true if both read the same stream, in the same group or in none. */
    boolean sharesEntriesWith(StreamListenerTask other) {
        return Arrays.equals(key(), other.key())
                && consumer().map(Consumer::getGroup).equals(other.consumer().map(Consumer::getGroup));
    }

    /** Returns true if both have the same consumer, if any, and the same class of handler. */
    boolean isTwinOf(StreamListenerTask other) {
        return consumer().equals(other.consumer()) && handler.getClass().isInstance(other.handler);
    }

    private Optional<Consumer> consumer() {
        Object consumer = field("pollState").field("consumer").value(); // An Optional in Spring Data 3.5.
        return (consumer instanceof Optional<?> optional ? optional : Optional.ofNullable(consumer))
                .map(Consumer.class::cast);
    }

    private ReadOffset offset() {
        return field("pollState").field("currentOffset").as(ReadOffset.class);
    }

    private Reflected field(String name) {
        return new Reflected(task).field(name);
    }
}
