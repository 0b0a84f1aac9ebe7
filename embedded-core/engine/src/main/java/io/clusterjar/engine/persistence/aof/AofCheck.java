package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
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
