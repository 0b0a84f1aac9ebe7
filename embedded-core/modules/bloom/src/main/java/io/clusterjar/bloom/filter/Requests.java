package io.clusterjar.bloom.filter;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The arguments, lookups and replies that the commands of both filters share. */
final class Requests {
    static final int KEY = 1;
    static final String NOT_FOUND = "ERR not found";
    static final String EXISTS = "ERR item exists";
    static final int MAX_CHUNK_BYTES = 16 << 20;

    private static final int CHUNK = 3;

    private Requests() {}

    static void requireOnlyKey(Call call) {
        if (call.args().count() != 2) {
            throw CommandError.wrongArity(call.args());
        }
    }

    /** Parses an argument, or throws {@code error}. A missing argument is an arity error. */
    static long integer(Call call, int index, String error) {
        Args args = requireArgument(call, index);
        if (!Numbers.isLong(args.buffer(), args.offset(index), args.length(index))) {
            throw new CommandError(error);
        }
        return Numbers.parseLong(args.buffer(), args.offset(index), args.length(index));
    }

    static double decimal(Call call, int index, String error) {
        Args args = requireArgument(call, index);
        try {
            return Numbers.parseDouble(args.buffer(), args.offset(index), args.length(index));
        } catch (InvalidNumberException _) {
            throw new CommandError(error);
        }
    }

    static long within(long value, Range range, String error) {
        if (!range.contains(value)) {
            throw new CommandError(error);
        }
        return value;
    }

    /** Returns the first of the lower-case options of an {@code INSERT} command that the argument abbreviates. */
    static String option(Call call, int index, List<String> options) {
        String word = requireArgument(call, index).text(index).toLowerCase(Locale.ROOT);
        for (String option : options) {
            if (!word.isEmpty() && option.startsWith(word)) {
                return option;
            }
        }
        throw new CommandError("Unknown argument received");
    }

    static Args requireArgument(Call call, int index) {
        if (index >= call.args().count()) {
            throw CommandError.wrongArity(call.args());
        }
        return call.args();
    }

    static <T extends Filter> T require(@Nullable T filter) {
        if (filter == null) {
            throw new CommandError(NOT_FOUND);
        }
        return filter;
    }

    /** Returns the filter for reading, or null if the key is missing or has another type. */
    static <T extends Filter> @Nullable T readIfType(Call call, Class<T> type) {
        KeyEntry entry = call.readEntry(KEY);
        return entry != null && type.isInstance(entry.value()) ? Call.cast(entry, type) : null;
    }

    static CallOutcome exists(Call call, Class<? extends Filter> type, boolean asArray) {
        Filter filter = readIfType(call, type);
        Args args = call.args();
        Budget budget = new Budget(call::reserveMemory);
        boolean[] found = new boolean[args.count() - 2];
        for (int i = 0; filter != null && i < found.length; i++) {
            budget.check();
            found[i] = filter.contains(args, i + 2, budget);
        }
        if (asArray) {
            call.reply().array(found.length);
        }
        for (boolean value : found) {
            bool(call, value);
        }
        return call.reply().done();
    }

    static CallOutcome bool(Call call, boolean value) {
        call.reply().out().bool(value);
        return call.reply().done();
    }

    /** Replies to {@code SCANDUMP} with the next iterator and a chunk. Returns false, without a reply, at the end. */
    static boolean replyChunk(Call call, Filter filter, long iterator) {
        if (iterator == 0) {
            call.reply().array(2);
            call.reply().integer(Filter.HEADER_ITERATOR);
            call.reply().bulk(filter.header());
            return true;
        }
        Filter.Position position = filter.locate(iterator);
        if (position == null) {
            return false;
        }
        int length = Math.min(position.remainingBytes(), MAX_CHUNK_BYTES);
        call.reply().array(2);
        call.reply().integer(iterator + length);
        call.reply().bulk(position.array(), position.offset(), length);
        return true;
    }

    /** Returns a little-endian view of the data of {@code LOADCHUNK}. */
    static ByteBuffer chunk(Call call) {
        Args args = call.args();
        return ByteBuffer.wrap(args.buffer(), args.offset(CHUNK), args.length(CHUNK))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Copies the data of {@code LOADCHUNK}, which ends at the iterator, into one sub-filter. */
    static void loadChunk(Call call, Filter filter, long iterator, String offsetError, String dataError) {
        ByteBuffer chunk = chunk(call);
        if (iterator <= chunk.remaining()) {
            throw new CommandError(dataError);
        }
        Filter.Position position = filter.locate(iterator - chunk.remaining());
        if (position == null) {
            throw new CommandError(offsetError);
        }
        if (chunk.remaining() > position.remainingBytes()) {
            throw new CommandError(dataError);
        }
        chunk.get(position.array(), position.offset(), chunk.remaining());
    }
}
