package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A change of the AOF's files in steps, whose fsyncs run in the background. Everything else runs on the node's thread, so
 * a crash can only leave the state between two steps.
 */
final class AofFileChange {
    /** One step. {@code now} can repeat a {@code later} that has not ended. */
    private record Step(Runnable now, Consumer<Consumer<@Nullable Throwable>> later) {}

    private final Disk disk;
    private final String temporary;
    private final Deque<Step> steps = new ArrayDeque<>();
    private Consumer<@Nullable Throwable> onDone = _ -> {};
    private Disk.@Nullable Appender file;
    private boolean published;
    private boolean ended;

    /** Creates a change that writes small files as {@code temporary} first. */
    AofFileChange(Disk disk, String temporary) {
        this.disk = disk;
        this.temporary = temporary;
    }

    AofFileChange step(Runnable now, Consumer<Consumer<@Nullable Throwable>> later) {
        steps.add(new Step(now, later));
        return this;
    }

    /** Adds a durable rename within one directory. */
    AofFileChange rename(String from, String to) {
        boolean[] renamed = {false};
        return step(() -> disk.rename(renamed[0] ? to : from, to), next -> {
            renamed[0] = true;
            disk.renameAsync(from, to, next);
        });
    }

    /** Adds the atomic and durable replacement of a small file. */
    AofFileChange replace(String name, byte[] content) {
        return step(() -> disk.replace(name, content), next -> {
            Disk.Appender created = disk.create(temporary);
            file = created;
            created.write(content, 0, content.length);
            created.syncAsync(failure -> {
                if (failure != null || ended) {
                    next.accept(failure);
                } else {
                    attempt(() -> publish(name, next));
                }
            });
        });
    }

    private void publish(String name, Consumer<@Nullable Throwable> next) {
        closeFile();
        published = steps.size() == 1;
        disk.renameAsync(temporary, name, next);
    }

    /** Starts the steps. {@code whenDone} receives null or the first failure, possibly before this method returns. */
    void start(Consumer<@Nullable Throwable> whenDone) {
        onDone = whenDone;
        runNext();
    }

    private void runNext() {
        Step step = steps.peek();
        if (step == null) {
            end(null);
            return;
        }
        attempt(() -> step.later().accept(failure -> {
            if (failure != null) {
                end(failure);
            } else if (!ended) {
                steps.remove();
                runNext();
            }
        }));
    }

    /** Runs the remaining steps on the node's thread. */
    void finishNow() {
        attempt(() -> {
            removeFile();
            steps.forEach(step -> step.now().run());
        });
        end(null);
    }

    private void attempt(Runnable action) {
        try {
            action.run();
        } catch (UncheckedIOException e) {
            if (ended || EarlierDiskException.isExit(e)) {
                throw e; // from the listener, or the node stops
            }
            end(e);
        }
    }

    private void end(@Nullable Throwable failure) {
        if (ended) {
            return;
        }
        ended = true;
        removeFile();
        if (failure != null && published) { // either manifest can be on the disk
            throw EarlierDiskException.exit("Cannot store the AOF manifest: " + Disk.reason(failure));
        }
        onDone.accept(failure);
    }

    private void removeFile() {
        if (file != null) {
            closeFile();
            disk.deleteTemporary(temporary);
        }
    }

    private void closeFile() {
        Objects.requireNonNull(file).close();
        file = null;
    }
}
