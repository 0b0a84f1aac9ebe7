package io.clusterjar.internal.launch;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An in-process command, including the waits that a network client would see. Used between iterations. */
final class InProcessCall {
    private final ManagedNode node;
    private final Supplier<byte[]> command;
    private byte @Nullable [] reply;
    private @Nullable BooleanSupplier durable;

    InProcessCall(ManagedNode node, Supplier<byte[]> command) {
        this.node = node;
        this.command = command;
    }

    /** Runs the command as soon as the node serves clients. Returns true if it has completed. */
    boolean start() {
        node.commandServer().whenReady(() -> {
            if (reply == null) {
                reply = command.get();
                durable = node.commandServer().durabilityCondition(false);
            }
        });
        return isDone();
    }

    /** Completes the command synchronously, even if that blocks other nodes. */
    boolean finish() {
        if (reply == null) {
            reply = command.get();
        }
        durable = node.commandServer().durabilityCondition(true);
        return isDone();
    }

    /** Returns true if a network client would have received the reply. */
    boolean isDone() {
        return reply != null && (durable == null || durable.getAsBoolean());
    }

    byte[] reply() {
        if (reply == null) {
            throw new IllegalStateException("The command has not completed");
        }
        return reply;
    }
}
