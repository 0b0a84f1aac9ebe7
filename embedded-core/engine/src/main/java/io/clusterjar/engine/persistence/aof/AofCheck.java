package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import org.jspecify.annotations.Nullable;

/**
 * Rejects writes while the AOF cannot be written, or has no space for them. {@code PING} is rejected too, so that
 * monitoring notices. A machine that confirms alone answers it, because clients would otherwise drop the connections
 * on which they read.
 */
record AofCheck(AppendOnlyFile aof, AofWriter writer, AofFormat format) implements CommandCheck {
    @Override
    public int flagMask() {
        if (aof.failure() != null) {
            return ALL;
        }
        return format.hasPadding() ? CommandFlag.WRITE | CommandFlag.MAY_REPLICATE : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        if (aof.failure() == null) {
            writer.reserve(request.lengthBytes());
        }
        boolean ping = request.command().trait() == CommandTrait.PING && !format.servesAlone();
        return aof.failure() != null && (ping || request.hasAny(CommandFlag.WRITE))
                ? Rejection.of("MISCONF Errors writing to the AOF file: " + aof.failure())
                : null;
    }
}
