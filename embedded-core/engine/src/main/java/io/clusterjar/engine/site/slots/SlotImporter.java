package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.ValueCommands;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes the stream of a {@link SlotExporter}. It replaces no key and no library. Confined to the node's thread. */
public final class SlotImporter {
    private enum Field {
        DATABASE,
        COUNT,
        LENGTH,
        ARGUMENT
    }

    private final Engine engine;
    /** Null for a stream of definitions. */
    private final @Nullable SlotSet slots;

    private final List<byte[]> arguments = new ArrayList<>();
    private Field field = Field.DATABASE;
    private ByteBuffer value = ByteBuffer.allocate(Integer.BYTES);
    private int database;
    private int count;
    private byte @Nullable [] lastKey;
    private int lastDatabase;

    public SlotImporter(Engine engine, @Nullable SlotSet slots) {
        this.engine = engine;
        this.slots = slots;
    }

    boolean isBetweenCommands() {
        return field == Field.DATABASE && value.position() == 0;
    }

    /**
     * Executes the commands that a chunk completes. Must not be called during a command.
     *
     * @throws CommandError if a command fails
     */
    public void write(byte[] chunk) {
        for (int at = 0; at < chunk.length || !value.hasRemaining(); ) {
            int length = Math.min(value.remaining(), chunk.length - at);
            value.put(chunk, at, length);
            at += length;
            if (!value.hasRemaining()) {
                endField();
            }
        }
    }

    private void endField() {
        switch (field) {
            case DATABASE -> {
                database = number(0, engine.dataset().databases().count() - 1);
                expect(Field.COUNT, Integer.BYTES);
            }
            case COUNT -> {
                count = number(1, Integer.MAX_VALUE);
                expect(Field.LENGTH, Integer.BYTES);
            }
            case LENGTH -> expect(Field.ARGUMENT, number(0, Integer.MAX_VALUE));
            case ARGUMENT -> {
                arguments.add(value.array());
                expect(arguments.size() < count ? Field.LENGTH : Field.DATABASE, Integer.BYTES);
                if (arguments.size() == count) {
                    execute(Args.of(arguments.toArray(byte[][]::new)));
                    arguments.clear();
                }
            }
        }
    }

    private int number(int min, int max) {
        int number = value.getInt(0);
        if (number < min || number > max) {
            throw new CommandError("ERR The stream has an invalid " + field + ": " + number);
        }
        return number;
    }

    private void expect(Field next, int lengthBytes) {
        if (!engine.env().memory().canStore(lengthBytes)) {
            throw CommandError.outOfMemory();
        }
        field = next;
        value = ByteBuffer.allocate(lengthBytes);
    }

    /** Returns false for the rest of a large key whose beginning has been evicted. */
    private boolean accept(Args command, SlotSet moved) {
        if (command.count() < 3
                || !(ValueCommands.NAMES.contains(command.text(0)) || command.is(0, "pexpire"))
                || !moved.get(Slots.slotOf(command.copy(1)))) {
            throw new CommandError("ERR The stream has a command that restores no key of the move");
        }
        byte[] key = command.copy(1);
        boolean continues = database == lastDatabase && Arrays.equals(key, lastKey);
        lastKey = key;
        lastDatabase = database;
        return !continues || engine.dataset().databases().db(database).find(key) != null;
    }

    private void execute(Args command) {
        if (slots != null && !accept(command, slots)) {
            return;
        }
        byte[] reply = engine.inProcessCalls().executeUnchecked(database, command);
        if (reply[0] == '-') {
            String error = Bytes.text(reply, 1, reply.length - 3);
            if (!error.startsWith("BUSYKEY") && !(command.is(0, "function") && error.endsWith("already exists"))) {
                throw new CommandError(error);
            }
        }
    }
}
