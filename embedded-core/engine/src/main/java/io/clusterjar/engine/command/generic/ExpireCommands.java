package io.clusterjar.engine.command.generic;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.PastExpiry;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;

/** Commands that set, read and remove TTLs. */
final class ExpireCommands {
    /** The NX, XX, GT and LT options. */
    private record Condition(boolean nx, boolean xx, boolean gt, boolean lt) {
        static Condition parse(Args args) {
            boolean nx = false;
            boolean xx = false;
            boolean gt = false;
            boolean lt = false;
            for (int argIndex = 3; argIndex < args.count(); argIndex++) {
                if (args.is(argIndex, "nx")) {
                    nx = true;
                } else if (args.is(argIndex, "xx")) {
                    xx = true;
                } else if (args.is(argIndex, "gt")) {
                    gt = true;
                } else if (args.is(argIndex, "lt")) {
                    lt = true;
                } else {
                    throw new CommandError("ERR Unsupported option " + args.text(argIndex));
                }
            }
            if (nx && (xx || gt || lt)) {
                throw new CommandError("ERR NX and XX, GT or LT options at the same time are not compatible");
            }
            if (gt && lt) {
                throw new CommandError("ERR GT and LT options at the same time are not compatible");
            }
            return new Condition(nx, xx, gt, lt);
        }

        boolean isMet(long oldMs, long newMs) {
            boolean expires = oldMs != KeyEntry.NEVER;
            return !(nx && expires)
                    && !(xx && !expires)
                    && !(gt && (!expires || newMs <= oldMs))
                    && !(lt && expires && newMs >= oldMs);
        }
    }

    private ExpireCommands() {}

    /** Implements the {@code EXPIRE} family. The argument is in units of {@code unitMs}, relative to {@code baseMs}. */
    static CallOutcome expire(Call call, long unitMs, long baseMs, String command) {
        Args args = call.args();
        Condition condition = Condition.parse(args);
        long expireAtMs = parseExpireAtMs(args, unitMs, baseMs, command);
        KeyEntry entry = call.writeEntry(1);
        if (entry == null || !condition.isMet(entry.expireAtMs(), expireAtMs)) {
            return call.reply().integer(0);
        }
        if (PastExpiry.applies(call, expireAtMs)) {
            PastExpiry.delete(call);
            return call.reply().integer(1);
        }
        call.db().setExpire(entry, expireAtMs);
        call.changed(1, KeyEvent.GENERIC, "expire");
        if (unitMs != 1 || baseMs != 0) {
            byte[][] argv = args.toArray();
            argv[0] = latin1("PEXPIREAT");
            argv[2] = decimal(expireAtMs);
            call.propagateAs(argv);
        }
        return call.reply().integer(1);
    }

    private static long parseExpireAtMs(Args args, long unitMs, long baseMs, String command) {
        long units = NumericArgs.parseLong(args, 2);
        if (units > Long.MAX_VALUE / unitMs
                || units < Long.MIN_VALUE / unitMs
                || units * unitMs > Long.MAX_VALUE - baseMs) {
            throw new CommandError("ERR invalid expire time in '" + command + "' command");
        }
        return units * unitMs + baseMs;
    }

    static CallOutcome persist(Call call) {
        KeyEntry entry = call.writeEntry(1);
        if (entry == null || !call.db().clearExpire(entry)) {
            return call.reply().integer(0);
        }
        call.changed(1, KeyEvent.GENERIC, "persist");
        return call.reply().integer(1);
    }

    /**
     * Implements the {@code TTL} family. Replies with the expiry time if {@code absolute}, otherwise the remaining
     * time.
     */
    static CallOutcome timeToLive(Call call, boolean absolute, long unitMs) {
        KeyEntry entry = KeyCommands.readNoTouch(call, 1);
        if (entry == null) {
            return call.reply().integer(-2);
        }
        long expireAtMs = entry.expireAtMs();
        if (expireAtMs == KeyEntry.NEVER) {
            return call.reply().integer(-1);
        }
        long resultMs = absolute ? expireAtMs : Math.max(0, expireAtMs - call.nowMs());
        return call.reply()
                // Unsigned, so that the maximum time does not overflow.
                .integer(Long.divideUnsigned(resultMs + unitMs / 2, unitMs));
    }
}
