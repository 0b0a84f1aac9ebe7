package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.fixture.RestoreCommands;
import io.clusterjar.engine.persistence.rdb.LargeValue;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.ValueCommands;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.SiteLibrary;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.nio.file.Path;
import java.util.List;

/** Sends each key of a file to its master, and the functions and definitions to all. Used by one thread. */
final class BackupLoader implements LargeValue.Visitor {
    private final Masters masters;
    private final RdbCompatibility compatibility;
    private final List<CommandStream> streams;
    private final RestoreCommands toAll;
    private final RestoreCommands toOwner;

    private BackupLoader(Requests requests, Masters masters, ServerConfig config, TransferRequest request) {
        this.masters = masters;
        compatibility = RdbCompatibility.of(config);
        List<CommandStream> all = masters.all().stream()
                .map(master -> new CommandStream(requests, master.address(), request))
                .toList();
        streams = all;
        RdbDialect dialect = config.profile().rdbDialect();
        toAll = new RestoreCommands(
                dialect, (command, database) -> all.forEach(stream -> stream.add(database, command.toArray())));
        toOwner = new RestoreCommands(
                dialect,
                (command, database) -> all.get(masters.ownerOf(command.copy(1))).add(database, command.toArray()));
    }

    /** Loads a file, and waits until all writes are confirmed. {@code request} is {@code WRITE} or {@code FORCE}. */
    static void load(Requests requests, Masters masters, Path file, TransferRequest request) {
        ServerConfig config = masters.all().getFirst().config();
        BackupLoader loader = new BackupLoader(requests, masters, config, request);
        BackupCheck.read(file, loader, config, requests::keepAlive);
        loader.streams.forEach(CommandStream::confirm);
    }

    @Override
    public RdbCompatibility compatibility() {
        return compatibility;
    }

    @Override
    public void function(byte[] source) {
        if (!SiteLibrary.matches(source)) {
            toAll.function(source);
        }
    }

    @Override
    public void moduleAuxiliary(ModuleValue value) {
        toAll.moduleAuxiliary(value);
    }

    @Override
    public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
        if (isRestored(key, expireAtMs)) {
            toOwner.entry(database, key, value, expireAtMs, idleSeconds, frequency);
        }
    }

    @Override
    public void largeEntry(int database, byte[] key, LargeValue value, long expireAtMs) {
        if (!isRestored(key, expireAtMs)) {
            return;
        }
        CommandStream owner = streams.get(masters.ownerOf(key));
        owner.add(database, Bytes.latin1("DEL"), key);
        try (ValueCommands commands = value.commands(key, Memory.UNLIMITED)) {
            for (byte[][] command = commands.next(); command != null; command = commands.next()) {
                owner.add(database, command);
            }
        }
        if (expireAtMs != KeyEntry.NEVER) {
            owner.add(database, Bytes.latin1("PEXPIREAT"), key, Bytes.decimal(expireAtMs));
        }
    }

    /** {@code RESTORE} would read the time 0 as no TTL. */
    private static boolean isRestored(byte[] key, long expireAtMs) {
        return !ReservedKeys.contains(key) && (expireAtMs > 0 || expireAtMs == KeyEntry.NEVER);
    }
}
