package io.clusterjar.json;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.json.path.Match;
import io.clusterjar.json.value.JsonArray;
import io.clusterjar.json.value.JsonContainer;
import io.clusterjar.json.value.JsonInteger;
import io.clusterjar.json.value.JsonNull;
import io.clusterjar.json.value.JsonString;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.json.value.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that change arrays. */
final class ArrayWrites {
    /** A popped element exists as text and in the reply. */
    private static final int TEXT_COPIES = 2;

    private ArrayWrites() {}

    static CallOutcome append(Call call) {
        if (call.args().count() < 4) {
            throw CommandError.wrongArity(call.args());
        }
        return add(call, "json.arrappend", 3, null);
    }

    static CallOutcome insert(Call call) {
        return add(call, "json.arrinsert", 4, Arguments.integer(call, 3));
    }

    /** Inserts the values from an argument on, before an index or, if that is null, at the end. */
    private static CallOutcome add(Call call, String event, int firstValue, @Nullable Long index) {
        List<JsonValue> values = new ArrayList<>();
        for (int i = firstValue; i < call.args().count(); i++) {
            values.add(Arguments.value(call, i, null));
        }
        long addedBytes = values.stream()
                .mapToLong(value -> value.sizeBytes() + Long.BYTES)
                .sum();
        int depth = values.stream().mapToInt(JsonValue::depth).max().orElse(0);
        Edit edit = Edit.start(call, 2);
        Edit.Change<JsonArray> insert = (match, array) -> {
            if (match.depth() + 1 + depth > JsonValue.MAX_DEPTH) {
                throw new CommandError("ERR recursion limit exceeded");
            }
            long position = index == null ? array.size() : index < 0 ? array.size() + index : index;
            if (position < 0 || position > array.size()) {
                throw new CommandError("ERR index out of bounds");
            }
            boolean single = edit.matches().size() == 1;
            array.insert(
                    (int) position,
                    single ? values : values.stream().map(JsonValue::copy).toList());
            return JsonInteger.of(array.size());
        };
        return edit.run(
                event,
                () -> edit.reply(
                        index == null
                                ? edit.changeEach(JsonArray.class, addedBytes, insert)
                                : edit.rearrangeEach(addedBytes, insert),
                        Errors.NO_ARRAY));
    }

    static CallOutcome trim(Call call) {
        long start = Arguments.integer(call, 3);
        long stop = Arguments.integer(call, 4);
        Edit edit = Edit.start(call, 2);
        Edit.Change<JsonArray> trim = (_, array) -> {
            int size = array.size();
            int end = (int) Math.min(size - 1L, Arguments.position(stop, size)) + 1;
            int from = (int) Math.min(end, Arguments.position(start, size));
            array.remove(end, size);
            array.remove(0, from);
            return JsonInteger.of(array.size());
        };
        return edit.run("json.arrtrim", () -> edit.reply(edit.rearrangeEach(0, trim), Errors.NO_ARRAY));
    }

    static CallOutcome pop(Call call) {
        boolean hasFormat = call.args().count() > 2 && call.args().is(2, "format");
        boolean asText = !hasFormat || isTextFormat(call);
        int pathIndex = hasFormat ? 4 : 2;
        long index = Arguments.isInteger(call, pathIndex + 1) ? Arguments.integer(call, pathIndex + 1) : -1;
        Edit edit = Edit.start(call, pathIndex);
        for (Match match : edit.matches()) {
            if (match.value() instanceof JsonArray array && array.size() > 0) {
                edit.reserveReply(
                        TEXT_COPIES * array.get(popPosition(array, index)).sizeBytes());
            }
        }
        Edit.Change<JsonArray> pop = (_, array) -> {
            if (array.size() == 0) {
                return JsonNull.NULL;
            }
            int position = popPosition(array, index);
            JsonValue element = array.get(position);
            boolean expand = !asText && (call.args().is(3, "expand") || !(element instanceof JsonContainer));
            JsonValue result = expand ? element : JsonString.of(JsonWriter.toBytes(element));
            array.remove(position, position + 1);
            return result;
        };
        CallOutcome outcome = edit.run("json.arrpop", () -> edit.reply(edit.rearrangeEach(0, pop), Errors.NO_ARRAY));
        if (hasFormat && edit.isModified()) {
            propagateWithoutFormat(call);
        }
        return outcome;
    }

    private static int popPosition(JsonArray array, long index) {
        return (int) Math.min(array.size() - 1L, Arguments.position(index, array.size()));
    }

    private static boolean isTextFormat(Call call) {
        Args args = call.args();
        if (args.count() < 4) {
            throw CommandError.wrongArity(call.args());
        }
        if (!args.is(3, "strings") && !args.is(3, "expand") && !args.is(3, "expand1")) {
            throw new CommandError(Errors.WRONG_REPLY_FORMAT);
        }
        if (!Replies.isResp3(call)) {
            throw new CommandError(Errors.NO_RESP2_FORMAT);
        }
        return args.is(3, "strings");
    }

    /** Replicas and the AOF use RESP2, which refuses the option. */
    private static void propagateWithoutFormat(Call call) {
        Args args = call.args();
        byte[][] plain = new byte[args.count() - 2][];
        for (int i = 0; i < plain.length; i++) {
            plain[i] = args.copy(i < 2 ? i : i + 2);
        }
        if (args.count() > 4 && args.is(4, "format")) { // Without its dot, this path would be read as the option.
            plain[2] = Bytes.latin1("." + args.text(4));
        }
        call.propagateAs(plain);
    }
}
