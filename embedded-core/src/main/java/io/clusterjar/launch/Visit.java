package io.clusterjar.launch;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An in-process command, including the waits that a network client would see. Used between iterations. */
final class Visit {
    private final Member member;
    private final Supplier<byte[]> command;
    private byte @Nullable [] reply;
    private @Nullable BooleanSupplier promise;

    Visit(Member member, Supplier<byte[]> command) {
        this.member = member;
        this.command = command;
    }

    /** Runs the command as soon as the node serves clients. Returns true if it has completed. */
    boolean begin() {
        member.inTurn(() -> {
            if (reply == null) {
                reply = command.get();
                promise = member.promise(false);
            }
        });
        return isOver();
    }

    /** Completes the command synchronously, even if that blocks other nodes. */
    boolean finish() {
        if (reply == null) {
            reply = command.get();
        }
        promise = member.promise(true);
        return isOver();
    }

    /** Returns true if a network client would have received the reply. */
    boolean isOver() {
        return reply != null && (promise == null || promise.getAsBoolean());
    }

    byte[] reply() {
        if (reply == null) {
            throw new IllegalStateException("The command has not completed");
        }
        return reply;
    }
}
