package io.clusterjar.engine.core;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The propagation buffer for one execution unit: a command, transaction or script. A single command is propagated as it
 * is; several are wrapped in {@code MULTI} and {@code EXEC}.
 */
public final class Propagation {
    /** Marks a command that needs no {@code SELECT}. */
    static final int NO_DATABASE = -1;

    /** A unit's writes exist twice while they are copied to the replication stream. */
    private static final int COPIES = 2;
    /** Overhead per buffered command. */
    private static final int COMMAND_OVERHEAD_BYTES = 40;

    private static final Args MULTI = command("MULTI");
    private static final Args EXEC = command("EXEC");

    private PropagationSink[] sinks = {};
    private List<Args> buffered = new ArrayList<>();
    /** The buffered commands of a suspended unit. */
    private @Nullable List<Args> suspended;

    private int[] suspendedDestinations = {};
    private long suspendedBytes;
    private long bufferedBytes;
    /** The buffer size at which memory is checked again. */
    private long nextCheckBytes = Memory.SMALL_BYTES;

    /** For each buffered command: {@code database << 2 | target flags}. */
    private int[] destinations = new int[8];

    private int targetFlags = PropagationSink.ALL;
    private boolean propagated;
    private boolean muted;

    private static Args command(String name) {
        return Args.of(name.getBytes(StandardCharsets.US_ASCII));
    }

    public void add(PropagationSink sink) {
        sinks = Arrays.copyOf(sinks, sinks.length + 1);
        sinks[sinks.length - 1] = sink;
    }

    void setMuted(boolean value) {
        muted = value;
    }

    /** Returns true if there is enough memory to buffer further commands. */
    boolean canBufferMore(Memory memory) {
        if (bufferedBytes > nextCheckBytes) {
            if (!memory.canStore(bufferedBytes * COPIES)) {
                return false;
            }
            nextCheckBytes = bufferedBytes + bufferedBytes / 4;
        }
        return true;
    }

    private void resetSize() {
        bufferedBytes = 0;
        nextCheckBytes = Memory.SMALL_BYTES;
    }

    /** Returns true if no sink would receive a command. */
    boolean isIdle() {
        if (muted) {
            return true;
        }
        for (PropagationSink sink : sinks) {
            if (accepts(sink, targetFlags)) {
                return false;
            }
        }
        return true;
    }

    private static boolean accepts(PropagationSink sink, int flags) {
        return !sink.isIdle() && (flags == PropagationSink.ALL || (sink.kind() & flags) != 0);
    }

    private void feed(int database, Args args, int flags) {
        propagated = true;
        for (PropagationSink sink : sinks) {
            if (accepts(sink, flags)) {
                sink.feed(database, args);
            }
        }
    }

    /** Restricts subsequent commands to the given {@link PropagationSink} flags. */
    void setTargets(int value) {
        targetFlags = value;
    }

    /** Buffers a command. The arguments must not change afterwards. */
    void add(int database, Args args) {
        if (isIdle()) {
            return;
        }
        int index = buffered.size();
        if (index == destinations.length) {
            destinations = Arrays.copyOf(destinations, index * 2);
        }
        destinations[index] = database << 2 | targetFlags;
        buffered.add(args);
        bufferedBytes += args.buffer().length + COMMAND_OVERHEAD_BYTES;
    }

    /** Adds the last command and ends the unit. The arguments are not retained. */
    void addLast(int database, Args args) {
        if (!buffered.isEmpty()) {
            add(database, args);
            end(true);
        } else if (!isIdle()) {
            feed(database, args, targetFlags);
        }
    }

    /** Returns true if anything was propagated since the last call. */
    boolean takePropagated() {
        boolean was = propagated;
        propagated = false;
        return was;
    }

    /** Ends the unit and propagates its commands. */
    void end(boolean atomically) {
        int count = buffered.size();
        if (count == 0) {
            return;
        }
        boolean wrapped = atomically && count > 1;
        if (wrapped) {
            feed(NO_DATABASE, MULTI, PropagationSink.ALL);
        }
        for (int i = 0; i < count; i++) {
            feed(destinations[i] >> 2, buffered.get(i), destinations[i] & PropagationSink.ALL);
        }
        if (wrapped) {
            feed(NO_DATABASE, EXEC, PropagationSink.ALL);
        }
        buffered.clear();
        resetSize();
    }

    /** Sets the unit's commands aside until {@link #resume}. */
    void suspend() {
        suspended = buffered;
        suspendedDestinations = destinations;
        suspendedBytes = bufferedBytes;
        buffered = new ArrayList<>();
        resetSize();
        destinations = new int[8];
    }

    /** Restores the commands of the suspended unit. */
    void resume() {
        List<Args> before = suspended;
        if (before != null) {
            end(false);
            buffered = before;
            destinations = suspendedDestinations;
            bufferedBytes = suspendedBytes;
            suspended = null;
        }
    }

    boolean isSuspended() {
        return suspended != null;
    }

    /** Returns true if a suspended unit has buffered commands. */
    boolean hasSuspendedWrites() {
        return suspended != null && !suspended.isEmpty();
    }

    void discardSuspended() {
        suspended = null;
    }

    /** Discards the current unit. */
    void discard() {
        buffered.clear();
        resetSize();
        propagated = false;
    }

    /** Forwards bytes of the master's stream verbatim. */
    public void relay(byte[] bytes, int offset, int length) {
        for (PropagationSink sink : sinks) {
            sink.relay(bytes, offset, length);
        }
    }

    void notifyUnpropagatedChange() {
        for (PropagationSink sink : sinks) {
            sink.onUnpropagatedChange();
        }
    }

    /** Propagates changes made outside commands, such as expiry, and flushes all targets. */
    void endIteration() {
        end(false);
        for (PropagationSink sink : sinks) {
            sink.endIteration();
        }
    }
}
