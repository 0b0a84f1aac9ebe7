package io.clusterjar.launch;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A command that somebody runs on a node from inside, and what clients would wait for. Used between turns. */
final class Visit {
    private final Member member;
    private final Supplier<byte[]> command;
    private byte @Nullable [] reply;
    private @Nullable BooleanSupplier promise;

    Visit(Member member, Supplier<byte[]> command) {
        this.member = member;
        this.command = command;
    }

    /** Runs the command when clients have their turn, at once if they have; whether it is over. */
    boolean begin() {
        member.inTurn(() -> {
            if (reply == null) {
                reply = command.get();
                promise = member.promise(false);
            }
        });
        return isOver();
    }

    /** Does at once all that is left, whoever waits meanwhile. */
    boolean finish() {
        if (reply == null) {
            reply = command.get();
        }
        promise = member.promise(true);
        return isOver();
    }

    /** Whether clients would have the reply. */
    boolean isOver() {
        return reply != null && (promise == null || promise.getAsBoolean());
    }

    /** The reply, once it is over. */
    byte[] reply() {
        if (reply == null) {
            throw new IllegalStateException("The command has not completed");
        }
        return reply;
    }
}
