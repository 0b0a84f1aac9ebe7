package io.clusterjar.engine.command.geo;

import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeyFlag.ACCESS;
import static io.clusterjar.engine.command.KeyFlag.OW;
import static io.clusterjar.engine.command.KeyFlag.RO;
import static io.clusterjar.engine.command.KeyFlag.RW;
import static io.clusterjar.engine.command.KeyFlag.UPDATE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.protocol.Args;

/** Metadata of the geospatial commands. */
enum GeoCommand implements CommandDefinition {
    GEOADD("geoadd", -5, DENYOOM | WRITE, KeySpec.key(1, RW | UPDATE)),
    GEODIST("geodist", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    GEOHASH("geohash", -2, READONLY, KeySpec.key(1, RO | ACCESS)),
    GEOPOS("geopos", -2, READONLY, KeySpec.key(1, RO | ACCESS)),
    GEORADIUS(
            "georadius",
            -6,
            DENYOOM | MOVABLEKEYS | WRITE,
            KeySpec.key(1, RO | ACCESS),
            new KeySpec.Custom(target("STORE", 6), GeoCommand::findStore),
            new KeySpec.Custom(target("STOREDIST", 6), GeoCommand::findStoreDist)),
    GEORADIUS_RO("georadius_ro", -6, READONLY, KeySpec.key(1, RO | ACCESS)),
    GEORADIUSBYMEMBER(
            "georadiusbymember",
            -5,
            DENYOOM | MOVABLEKEYS | WRITE,
            KeySpec.key(1, RO | ACCESS),
            new KeySpec.Custom(target("STORE", 5), GeoCommand::findStore),
            new KeySpec.Custom(target("STOREDIST", 5), GeoCommand::findStoreDist)),
    GEORADIUSBYMEMBER_RO("georadiusbymember_ro", -5, READONLY, KeySpec.key(1, RO | ACCESS)),
    GEOSEARCH("geosearch", -7, READONLY, KeySpec.key(1, RO | ACCESS)),
    GEOSEARCHSTORE("geosearchstore", -8, DENYOOM | WRITE, KeySpec.key(1, OW | UPDATE), KeySpec.key(2, RO | ACCESS));

    private final CommandSpec spec;

    GeoCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.GEO, keys);
    }

    /** Returns the specification of the destination key after {@code keyword}. */
    private static KeySpec target(String keyword, int from) {
        return new KeySpec.Keyword(keyword, from, 0, 1, 0, OW | UPDATE);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    /** Finds the destination key. Only the last STORE or STOREDIST option is effective. */
    private static void findStore(KeyFinder finder, Args args, KeySpec reported, boolean effectiveOnly) {
        if (!effectiveOnly) {
            finder.findBySpec(reported, args);
            return;
        }
        int store = 0;
        for (int argIndex = 5; argIndex < args.count() - 1; argIndex++) {
            if (args.is(argIndex, "store") || args.is(argIndex, "storedist")) {
                store = ++argIndex;
            }
        }
        if (store > 0) {
            finder.add(store, reported.flags());
        }
    }

    private static void findStoreDist(KeyFinder finder, Args args, KeySpec reported, boolean effectiveOnly) {
        if (!effectiveOnly) {
            finder.findBySpec(reported, args);
        }
    }
}
