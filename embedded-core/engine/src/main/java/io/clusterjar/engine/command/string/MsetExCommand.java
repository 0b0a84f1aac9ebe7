package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;

/**
 * {@code MSETEX numkeys key value [key value ...] [NX | XX] [EX | PX | EXAT | PXAT time | KEEPTTL]}.
 *
 * <p>A request that repeats {@code EX} or {@code PX} is propagated as a valid command. The real servers propagate an
 * invalid one.
 */
final class MsetExCommand {
    private static final int FIRST_KEY = 2;

    private MsetExCommand() {}

    static CallOutcome run(Call call) {
        Args args = call.args();
        boolean valkey = call.has(KeyFeature.VALKEY_MSETEX);
        String invalidCount = valkey ? "ERR invalid numkeys value or out of range" : "ERR invalid numkeys value";
        long pairs = NumericArgs.parseLong(args, 1, 1, Integer.MAX_VALUE, invalidCount);
        if (FIRST_KEY + 2 * pairs > args.count()) {
            throw valkey ? CommandError.syntax() : new CommandError("ERR wrong number of key-value pairs");
        }
        int end = FIRST_KEY + 2 * (int) pairs;
        StringOptions options = StringOptions.ofMsetEx(call, end);
        for (int keyArg = FIRST_KEY; keyArg < end && (options.nx() || options.xx()); keyArg += 2) {
            if (options.nx() == (call.writeEntry(keyArg) != null)) {
                return call.reply().integer(0);
            }
        }
        for (int keyArg = FIRST_KEY; keyArg < end; keyArg += 2) {
            store(call, keyArg, options, valkey);
        }
        if (options.expires() && !(valkey ? options.isPxAt() : options.isAbsolute())) {
            propagateWithPxAt(call, end, options.expireAtMs());
        }
        return call.reply().integer(1);
    }

    private static void store(Call call, int keyArg, StringOptions options, boolean setEventFirst) {
        Args args = call.args();
        StringValue value = StringValue.of(args.buffer(), args.offset(keyArg + 1), args.length(keyArg + 1));
        KeyEntry entry = call.put(keyArg, value, options.keepTtl());
        if (setEventFirst) {
            call.changed(keyArg, KeyEvent.STRING, "set");
        }
        if (options.expires()) {
            call.db().setExpire(entry, options.expireAtMs());
            call.notify(call.db(), entry.key(), KeyEvent.GENERIC, "expire");
        }
        if (!setEventFirst) {
            call.changed(keyArg, KeyEvent.STRING, "set");
        }
    }

    private static void propagateWithPxAt(Call call, int firstOption, long expireAtMs) {
        Args args = call.args();
        byte[][] argv = args.toArray();
        for (int argIndex = firstOption; argIndex < argv.length; argIndex++) {
            if (!args.is(argIndex, "nx") && !args.is(argIndex, "xx")) {
                argv[argIndex] = Bytes.latin1("PXAT");
                argv[++argIndex] = Bytes.decimal(expireAtMs);
            }
        }
        call.propagateAs(argv);
    }
}
