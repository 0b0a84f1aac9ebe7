package io.clusterjar.engine.aof;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandTrait;
import io.clusterjar.engine.CommandCheck;
import io.clusterjar.engine.Rejection;
import io.clusterjar.engine.Request;
import org.jspecify.annotations.Nullable;

/** Rejects writes while the AOF cannot be written. {@code PING} is rejected too, so that monitoring notices. */
record AofCheck(AppendOnlyFile aof) implements CommandCheck {
    @Override
    public int flagMask() {
        return aof.failure() == null ? NONE : ALL;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        boolean ping = request.command().trait() == CommandTrait.PING;
        return ping || request.hasAny(CommandFlag.WRITE)
                ? Rejection.of("MISCONF Errors writing to the AOF file: " + aof.failure())
                : null;
    }
}
