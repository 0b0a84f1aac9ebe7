package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that modify arrays. */
final class ArrayWrites {
    private ArrayWrites() {}

    /** Reserves memory for the arguments, and returns the existing array or a newly stored one. */
    private static ArrayValue prepare(Call call, @Nullable ArrayValue existing) {
        long bytes = 0;
        for (int argIndex = 2; argIndex < call.args().count(); argIndex++) {
            bytes += ArrayValue.ELEMENT_BYTES + call.args().length(argIndex);
        }
        call.reserveMemory(bytes);
        if (existing != null) {
            return existing;
        }
        ArrayValue array = new ArrayValue();
        call.put(1, array, false);
        return array;
    }

    private static void changed(Call call, String event, long changes) {
        call.changed(1, KeyEvent.ARRAY, event);
        call.dirty(changes - 1);
    }

    static CallOutcome arset(Call call) {
        Args args = call.args();
        long first = ArrayArgs.index(args, 2);
        int count = args.count() - 3;
        if (Long.compareUnsigned(count - 1L, ArrayValue.MAX_INDEX - first) > 0) {
            throw new CommandError("ERR array index overflow");
        }
        ArrayValue array = prepare(call, call.write(1, ArrayValue.class));
        int added = 0;
        for (int i = 0; i < count; i++) {
            added += array.set(first + i, args.copy(3 + i)) ? 1 : 0;
        }
        changed(call, "arset", count);
        return call.reply().integer(added);
    }

    static CallOutcome armset(Call call) {
        Args args = call.args();
        if (args.count() % 2 != 0) {
            throw ArrayArgs.wrongArity("armset");
        }
        long[] indexes = ArrayArgs.indexes(args, 2);
        ArrayValue array = prepare(call, call.write(1, ArrayValue.class));
        int added = 0;
        for (int i = 0; i < indexes.length; i++) {
            added += array.set(indexes[i], args.copy(3 + 2 * i)) ? 1 : 0;
        }
        changed(call, "armset", indexes.length);
        return call.reply().integer(added);
    }

    static CallOutcome arinsert(Call call) {
        Args args = call.args();
        ArrayValue existing = call.write(1, ArrayValue.class);
        int count = args.count() - 2;
        long last = existing == null ? ArrayValue.NONE : existing.lastInserted();
        if (Long.compareUnsigned(count, ArrayValue.MAX_INDEX - last) > 0) {
            throw new CommandError("ERR insert index overflow");
        }
        ArrayValue array = prepare(call, existing);
        for (int i = 0; i < count; i++) {
            array.set(++last, args.copy(2 + i));
        }
        array.lastInserted(last);
        changed(call, "arinsert", count);
        return ArrayArgs.unsigned(call.reply(), last);
    }

    static CallOutcome arring(Call call) {
        Args args = call.args();
        long size = NumericArgs.parseLong(args, 2, "ERR invalid size");
        if (size <= 0) {
            throw new CommandError("ERR size must be positive");
        }
        ArrayValue array = prepare(call, call.write(1, ArrayValue.class));
        long length = array.length();
        boolean wrapped =
                array.lastInserted() != ArrayValue.NONE && Long.compareUnsigned(array.lastInserted() + 1, length) < 0;
        if (Long.compareUnsigned(length, size) > 0 || (wrapped && length != size)) {
            resize(array, size);
        }
        for (int argIndex = 3; argIndex < args.count(); argIndex++) {
            array.lastInserted(Long.remainderUnsigned(array.lastInserted() + 1, size));
            array.set(array.lastInserted(), args.copy(argIndex));
        }
        changed(call, "arring", args.count() - 3L);
        return call.reply().integer(array.lastInserted());
    }

    /** Keeps the newest consecutive elements that fit into {@code size}, oldest first from index 0. */
    private static void resize(ArrayValue array, long size) {
        long length = array.length();
        long index = array.lastInserted() == ArrayValue.NONE
                ? length - 1
                : Long.remainderUnsigned(array.lastInserted(), length);
        List<byte[]> newestFirst = new ArrayList<>();
        byte[] element = array.get(index);
        while (element != null && newestFirst.size() < Math.min(size, array.count())) {
            newestFirst.add(element);
            index = (index == 0 ? length : index) - 1;
            element = array.get(index);
        }
        array.delete(0, ArrayValue.MAX_INDEX);
        for (int i = 0; i < newestFirst.size(); i++) {
            array.set(newestFirst.size() - 1L - i, newestFirst.get(i));
        }
        array.lastInserted(newestFirst.size() - 1L);
    }

    static CallOutcome arseek(Call call) {
        long next = ArrayArgs.unsigned(call.args(), 2);
        ArrayValue array = call.write(1, ArrayValue.class);
        if (array != null) {
            array.lastInserted(next - 1);
            changed(call, "arseek", 1);
        }
        return call.reply().integer(array != null);
    }

    static CallOutcome ardel(Call call) {
        return delete(call, "ardel", 1);
    }

    static CallOutcome ardelrange(Call call) {
        if (call.args().count() % 2 != 0) {
            throw ArrayArgs.wrongArity("ardelrange");
        }
        return delete(call, "ardelrange", 2);
    }

    private static CallOutcome delete(Call call, String event, int argsPerRange) {
        long[] indexes = ArrayArgs.indexes(call.args(), 1);
        ArrayValue array = call.write(1, ArrayValue.class);
        if (array == null) {
            return call.reply().integer(0);
        }
        long deleted = 0;
        for (int i = 0; i < indexes.length; i += argsPerRange) {
            deleted += array.delete(indexes[i], indexes[i + argsPerRange - 1]);
        }
        if (deleted > 0) {
            boolean emptied = array.count() == 0;
            if (emptied) {
                call.remove(1);
            }
            changed(call, event, deleted);
            if (emptied) {
                call.notify(call.db(), call.args().copy(1), KeyEvent.GENERIC, "del");
            }
        }
        return call.reply().integer(deleted);
    }
}
