package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.LibraryHeader;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the users' data of a master in steps, with commands that reach its AOF and its replicas. It keeps the
 * {@link ReservedKeys}. Confined to the node's thread.
 */
final class DataEraser {
    private static final int KEYS_PER_STEP = 2000;
    private static final byte[] DEL = Bytes.latin1("DEL");

    private final Engine engine;
    private int database;
    private long cursor;

    DataEraser(Engine engine) {
        this.engine = engine;
    }

    /** Deletes some data, and returns true if nothing is left. Must not be called during a command. */
    boolean step() {
        deleteDefinitions();
        Keyspace databases = engine.dataset().databases();
        List<byte[]> keys = new ArrayList<>();
        while (database < databases.count() && keys.isEmpty()) {
            cursor = databases.db(database).scan(cursor, KEYS_PER_STEP, entry -> keys.add(entry.key()));
            for (byte[] key : keys) {
                if (!ReservedKeys.contains(key)) {
                    execute(database, DEL, key);
                }
            }
            database += cursor == 0 ? 1 : 0;
        }
        return database == databases.count();
    }

    private void deleteDefinitions() {
        List<List<String>> commands = new ArrayList<>();
        for (byte[] source : engine.dataset().libraries().clientSources()) {
            commands.add(List.of("FUNCTION", "DELETE", LibraryHeader.of(source).name()));
        }
        engine.dataset().databases().auxiliary().forEach(value -> commands.addAll(value.removalCommands()));
        for (List<String> command : commands) {
            execute(0, command.stream().map(Bytes::latin1).toArray(byte[][]::new));
        }
    }

    private void execute(int db, byte[]... command) {
        byte[] reply = engine.inProcessCalls().executeUnchecked(db, Args.of(command));
        if (reply[0] == '-') {
            throw new CommandError(Bytes.text(reply, 1, reply.length - 3));
        }
    }
}
