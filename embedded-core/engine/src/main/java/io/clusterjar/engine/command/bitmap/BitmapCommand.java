package io.clusterjar.engine.command.bitmap;

import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeyFlag.ACCESS;
import static io.clusterjar.engine.command.KeyFlag.OW;
import static io.clusterjar.engine.command.KeyFlag.RO;
import static io.clusterjar.engine.command.KeyFlag.RW;
import static io.clusterjar.engine.command.KeyFlag.UPDATE;
import static io.clusterjar.engine.command.KeyFlag.VARIABLE_FLAGS;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.protocol.Args;

/** Metadata of the bitmap commands. */
enum BitmapCommand implements CommandDefinition {
    BITCOUNT("bitcount", -2, READONLY, KeySpec.key(1, RO | ACCESS)),
    BITFIELD(
            "bitfield",
            -2,
            DENYOOM | WRITE,
            new KeySpec.Varying(
                    KeySpec.key(1, RW | UPDATE | ACCESS | VARIABLE_FLAGS), BitmapCommand::bitFieldKeyFlags)),
    BITFIELD_RO("bitfield_ro", -2, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    BITOP("bitop", -4, DENYOOM | WRITE, KeySpec.key(2, OW | UPDATE), KeySpec.keys(3, -1, RO | ACCESS)),
    BITPOS("bitpos", -3, READONLY, KeySpec.key(1, RO | ACCESS)),
    GETBIT("getbit", 3, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    SETBIT("setbit", 4, DENYOOM | WRITE, KeySpec.key(1, RW | ACCESS | UPDATE));

    private final CommandSpec spec;

    BitmapCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.BITMAP, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    /** Returns read-only key flags if all operations are GET. A malformed request counts as a write. */
    private static int bitFieldKeyFlags(Args args) {
        for (int argIndex = 2; argIndex < args.count(); argIndex++) {
            int remaining = args.count() - argIndex - 1;
            if (args.is(argIndex, "get") && remaining >= 2) {
                argIndex += 2;
            } else if (args.is(argIndex, "overflow") && remaining >= 1) {
                argIndex++;
            } else {
                return RW | ACCESS | UPDATE;
            }
        }
        return RO | ACCESS;
    }
}
