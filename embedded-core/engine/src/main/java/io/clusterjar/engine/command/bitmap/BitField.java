package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StringValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code BITFIELD key [GET type offset | [OVERFLOW mode] SET type offset value | INCRBY type offset increment ...]}.
 * All arguments are parsed first, and the string is grown for all writes before the first one runs.
 */
final class BitField {
    private enum Action {
        GET,
        SET,
        INCRBY
    }

    private record FieldOp(Action action, FieldType type, long at, long operand, Overflow overflow) {
        long lastBit() {
            return at + type.width() - 1;
        }
    }

    private final Call call;
    private final Args args;
    private final List<FieldOp> ops = new ArrayList<>();
    private long lastWritten = -1;

    private BitField(Call call) {
        this.call = call;
        args = call.args();
    }

    static CallOutcome run(Call call, boolean readOnly) {
        BitField field = new BitField(call);
        field.parseOps();
        if (field.lastWritten < 0) {
            return field.get(call.read(1, StringValue.class));
        }
        if (readOnly) {
            throw new CommandError("ERR BITFIELD_RO only supports the GET subcommand");
        }
        return field.write();
    }

    private void parseOps() {
        Overflow overflow = Overflow.WRAP;
        int argIndex = 2;
        while (argIndex < args.count()) {
            int remaining = args.count() - argIndex - 1;
            if (args.is(argIndex, "get") && remaining >= 2) {
                add(Action.GET, argIndex, overflow);
                argIndex += 3;
            } else if (args.is(argIndex, "set") && remaining >= 3) {
                add(Action.SET, argIndex, overflow);
                argIndex += 4;
            } else if (args.is(argIndex, "incrby") && remaining >= 3) {
                add(Action.INCRBY, argIndex, overflow);
                argIndex += 4;
            } else if (args.is(argIndex, "overflow") && remaining >= 1) {
                overflow = Overflow.parse(args, argIndex + 1);
                argIndex += 2;
            } else {
                throw CommandError.syntax();
            }
        }
    }

    private void add(Action action, int argIndex, Overflow overflow) {
        FieldType type = FieldType.parse(args, argIndex + 1);
        long at = BitOffset.parseArg(call, argIndex + 2, type.width());
        long operand = action == Action.GET ? 0 : NumericArgs.parseLong(args, argIndex + 3);
        FieldOp op = new FieldOp(action, type, at, operand, overflow);
        ops.add(op);
        if (action != Action.GET) {
            lastWritten = Math.max(lastWritten, op.lastBit());
        }
    }

    private CallOutcome get(@Nullable StringValue value) {
        call.reply().array(ops.size());
        for (FieldOp op : ops) {
            get(op, value);
        }
        return call.reply().done();
    }

    private void get(FieldOp op, @Nullable StringValue string) {
        long bits = Bits.field(string, op.at(), op.type().width());
        call.reply().integer(op.type().fromBits(bits));
    }

    private CallOutcome write() {
        StringValue value = call.write(1, StringValue.class);
        boolean grows = BitWrites.needsGrowth(value, lastWritten);
        StringValue string = BitWrites.ensureLength(call, value, lastWritten);
        call.reply().array(ops.size());
        int changes = 0;
        for (FieldOp op : ops) {
            if (op.action() == Action.GET) {
                get(op, string);
            } else if (write(op, string, grows)) {
                changes++;
            }
        }
        if (changes > 0) {
            call.changed(1, KeyEvent.STRING, "setbit");
            call.dirty(changes - 1);
        }
        return call.reply().done();
    }

    /** Executes a write. Returns true if it changed the string or the string was grown. */
    private boolean write(FieldOp op, StringValue string, boolean grown) {
        FieldType type = op.type();
        long old = type.fromBits(Bits.field(string, op.at(), type.width()));
        long base = op.action() == Action.SET ? op.operand() : old;
        long increment = op.action() == Action.SET ? 0 : op.operand();
        if (op.overflow() == Overflow.FAIL && type.overflows(base, increment)) {
            call.reply().nullBulk();
            return false;
        }
        long value = type.sum(base, increment, op.overflow());
        Bits.setField(string, op.at(), type.width(), value);
        call.reply().integer(op.action() == Action.SET ? old : value);
        return grown || old != value;
    }
}
