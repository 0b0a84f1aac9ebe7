package io.clusterjar.engine.aof;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandTrait;
import io.clusterjar.engine.Check;
import io.clusterjar.engine.Refusal;
import io.clusterjar.engine.Request;
import org.jspecify.annotations.Nullable;

/** Rejects writes while the AOF cannot be written. {@code PING} is rejected too, so that monitoring notices. */
record AofCheck(AppendOnlyFile log) implements Check {
    @Override
    public int concerns() {
        return log.failure() == null ? NONE : ALL;
    }

    @Override
    public @Nullable Refusal judge(Request request) {
        boolean ping = request.command().trait() == CommandTrait.PING;
        return ping || request.hasAny(CommandFlag.WRITE)
                ? Refusal.of("MISCONF Errors writing to the AOF file: " + log.failure())
                : null;
    }
}
