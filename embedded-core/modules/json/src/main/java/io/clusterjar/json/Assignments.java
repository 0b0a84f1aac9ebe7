package io.clusterjar.json;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.json.path.JsonPath;
import io.clusterjar.json.path.Match;
import io.clusterjar.json.path.Work;
import io.clusterjar.json.value.ElementType;
import io.clusterjar.json.value.JsonNull;
import io.clusterjar.json.value.JsonObject;
import io.clusterjar.json.value.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code JSON.SET}, {@code JSON.MSET} and {@code JSON.MERGE}. */
final class Assignments {
    private enum Precondition {
        NONE,
        ABSENT,
        PRESENT
    }

    /**
     * A resolved write of one value.
     *
     * @param targets the values to replace, or the object that receives a new member
     * @param newName the name of the new member, or null to replace the targets
     */
    private record Assignment(
            int keyIndex,
            JsonValue value,
            boolean atRoot,
            List<Match> targets,
            @Nullable String newName) {
        long addedBytes() {
            return atRoot ? value.sizeBytes() : targets.size() * (value.sizeBytes() + Long.BYTES);
        }
    }

    private Assignments() {}

    static CallOutcome set(Call call) {
        Args args = call.args();
        Precondition precondition = Precondition.NONE;
        ElementType floatType = null;
        for (int i = 4; i < args.count(); i++) {
            if (precondition == Precondition.NONE && (args.is(i, "nx") || args.is(i, "xx"))) {
                precondition = args.is(i, "nx") ? Precondition.ABSENT : Precondition.PRESENT;
            } else if (args.is(i, "fpha")) {
                floatType = floatType(option(call, ++i));
            } else if (args.is(i, "format")) {
                checkFormat(option(call, ++i));
            } else {
                throw CommandError.syntax();
            }
        }
        Assignment assignment = resolve(call, 1, floatType, precondition, false, new Work(call));
        return apply(call, assignment, false, "json.set")
                ? call.reply().ok()
                : call.reply().nullBulk();
    }

    private static String option(Call call, int index) {
        if (index >= call.args().count()) {
            throw CommandError.wrongArity(call.args());
        }
        return call.args().text(index).toUpperCase(Locale.ROOT);
    }

    private static ElementType floatType(String name) {
        return switch (name) {
            case "BF16" -> ElementType.BF16;
            case "FP16" -> ElementType.F16;
            case "FP32" -> ElementType.F32;
            case "FP64" -> ElementType.F64;
            default -> throw new CommandError("ERR invalid FPHA type");
        };
    }

    private static void checkFormat(String name) {
        if (!name.equals("JSON") && !name.equals("STRING")) {
            throw new CommandError(name.equals("BSON") ? "ERR FORMAT BSON is not supported" : "ERR wrong format");
        }
    }

    /** Resolves every path and parses every value before the first write. */
    static CallOutcome multiSet(Call call) {
        if (call.args().count() % 3 != 1) {
            throw CommandError.wrongArity(call.args());
        }
        Work work = new Work(call);
        List<Assignment> assignments = new ArrayList<>();
        long addedBytes = 0;
        for (int i = 1; i < call.args().count(); i += 3) {
            Assignment assignment = resolve(call, i, null, Precondition.NONE, false, work);
            assignments.add(assignment);
            addedBytes += assignment.addedBytes();
            Edit.reserve(call, 0, addedBytes);
        }
        for (Assignment assignment : assignments) {
            apply(call, assignment, false, "json.mset");
        }
        return call.reply().ok();
    }

    static CallOutcome merge(Call call) {
        if (call.args().count() > 4) {
            throw CommandError.syntax();
        }
        Assignment assignment = resolve(call, 1, null, Precondition.NONE, true, new Work(call));
        if (assignment.newName == null
                && assignment.targets.size() == 1
                && Locations.isPackedElement(assignment.targets.getFirst())) {
            throw new CommandError(Errors.PACKED_ELEMENT);
        }
        return apply(call, assignment, true, "json.merge")
                ? call.reply().ok()
                : call.reply().nullBulk();
    }

    /** Resolves the key, path and value that start at an index. It changes nothing. */
    private static Assignment resolve(
            Call call,
            int keyIndex,
            @Nullable ElementType floatType,
            Precondition precondition,
            boolean merge,
            Work work) {
        JsonDocument document = Arguments.writable(call, keyIndex);
        JsonValue value = Arguments.value(call, keyIndex + 2, floatType);
        if (precondition == Precondition.PRESENT && document == null) {
            return new Assignment(keyIndex, value, false, List.of(), null);
        }
        JsonPath path = Arguments.path(call, keyIndex + 1);
        if (path.isRoot()) {
            Edit.reserve(call, merge && document != null ? document.root().sizeBytes() : 0, value.sizeBytes());
            boolean allowed = document == null || precondition != Precondition.ABSENT;
            return new Assignment(keyIndex, value, allowed, List.of(), null);
        }
        if (document == null) {
            throw new CommandError("ERR new objects must be created at the root");
        }
        List<Match> matches = path.locate(document.root(), work);
        if (!merge) {
            matches.sort((a, b) -> MatchOrder.descendantsFirst(a, b, work));
        }
        Assignment assignment = new Assignment(keyIndex, value, false, matches, null);
        if (precondition == Precondition.ABSENT || (matches.isEmpty() && precondition == Precondition.NONE)) {
            if (!path.isStatic()) {
                throw new CommandError("Err wrong static path");
            }
            if (matches.isEmpty() && path.lastName() == null) {
                throw new CommandError("ERR array index out of range");
            }
            List<Match> parents = matches.isEmpty() ? path.parent().locate(document.root(), work) : List.of();
            assignment = new Assignment(keyIndex, value, false, parents, path.lastName());
        }
        Edit.reserve(call, document.root().sizeBytes(), assignment.addedBytes());
        return assignment;
    }

    /** Returns true if the document changed. A target is skipped if it is gone or the result would be too deep. */
    private static boolean apply(Call call, Assignment assignment, boolean merge, String event) {
        JsonDocument document = Arguments.writable(call, assignment.keyIndex);
        JsonValue value = assignment.value;
        boolean changed = assignment.atRoot;
        if (document == null) {
            if (changed) {
                call.put(assignment.keyIndex, new JsonDocument(value), false);
            }
        } else if (changed) {
            document.replaceRoot(merge ? merged(document.root(), value) : value);
        } else {
            int maxDepth = JsonValue.MAX_DEPTH - value.depth() - (assignment.newName == null ? 0 : 1);
            for (Match target : assignment.targets) {
                changed |= target.depth() <= maxDepth && write(document, target, assignment, merge);
            }
        }
        if (changed) {
            call.changed(assignment.keyIndex, KeyEvent.MODULE, event);
        }
        return changed;
    }

    private static boolean write(JsonDocument document, Match target, Assignment assignment, boolean merge) {
        JsonValue current = Locations.get(document, target);
        if (current == null) {
            return false;
        }
        JsonValue value = assignment.targets.size() == 1 ? assignment.value : assignment.value.copy();
        if (assignment.newName == null) {
            Locations.set(document, target, merge ? merged(current, value) : value);
            return true;
        }
        if (current instanceof JsonObject object && object.get(assignment.newName) == null) {
            object.put(assignment.newName, value);
            return true;
        }
        return false;
    }

    /** Applies a merge patch (RFC 7396). It changes the target in place and takes values from the patch. */
    private static JsonValue merged(@Nullable JsonValue target, JsonValue patch) {
        if (!(patch instanceof JsonObject changes)) {
            return patch;
        }
        JsonObject result = target instanceof JsonObject object ? object : new JsonObject();
        for (int i = 0; i < changes.size(); i++) {
            String name = changes.name(i);
            if (changes.get(i) == JsonNull.NULL) {
                result.remove(name);
            } else {
                result.put(name, merged(result.get(name), changes.get(i)));
            }
        }
        return result;
    }
}
