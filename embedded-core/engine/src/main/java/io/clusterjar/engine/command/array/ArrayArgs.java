package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ArrayValue;
import io.clusterjar.engine.util.Numbers;
import org.jspecify.annotations.Nullable;

/** Parses the arguments and writes the reply parts that the array commands share. */
final class ArrayArgs {
    private static final int MAX_INDEX_BYTES = 21;

    private ArrayArgs() {}

    static long index(Args args, int argIndex) {
        long index = unsigned(args, argIndex);
        if (index == ArrayValue.NONE) {
            throw invalidIndex();
        }
        return index;
    }

    /** Parses all remaining arguments, in steps of {@code step}. */
    static long[] indexes(Args args, int step) {
        long[] indexes = new long[(args.count() - 2) / step];
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = index(args, 2 + i * step);
        }
        return indexes;
    }

    /** Parses an unsigned 64-bit number. As with {@code strtoull}, a non-canonical negative number wraps around. */
    static long unsigned(Args args, int argIndex) {
        if (args.length(argIndex) > MAX_INDEX_BYTES) {
            throw invalidIndex();
        }
        try {
            String text = args.text(argIndex).stripLeading();
            boolean wraps = text.startsWith("-")
                    && !text.startsWith("-+")
                    && !Numbers.isLong(args.buffer(), args.offset(argIndex), args.length(argIndex));
            return wraps ? -Long.parseUnsignedLong(text.substring(1)) : Long.parseUnsignedLong(text);
        } catch (NumberFormatException _) {
            throw invalidIndex();
        }
    }

    private static CommandError invalidIndex() {
        return new CommandError("ERR invalid array index");
    }

    static long limit(Args args, int argIndex) {
        long limit = NumericArgs.parseLong(args, argIndex);
        if (limit <= 0) {
            throw new CommandError("ERR LIMIT must be positive");
        }
        return limit;
    }

    static CommandError wrongArity(String command) {
        return new CommandError("ERR wrong number of arguments for '" + command + "' command");
    }

    /** Returns the key's array for reading, or an empty one if the key is missing. */
    static ArrayValue readOrEmpty(Call call) {
        ArrayValue array = call.read(1, ArrayValue.class);
        return array == null ? new ArrayValue() : array;
    }

    /** Writes an unsigned number, as a big number if it exceeds the range of a RESP integer. */
    static CallOutcome unsigned(Reply reply, long number) {
        if (number >= 0) {
            return reply.integer(number);
        }
        reply.out().bigNumber(Long.toUnsignedString(number));
        return reply.done();
    }

    static CallOutcome element(Reply reply, byte @Nullable [] element) {
        return element == null ? reply.nullBulk() : reply.bulk(element);
    }
}
