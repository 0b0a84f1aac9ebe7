package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.fixture.DefinitionCommands;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.site.NodeDescription;
import io.clusterjar.engine.site.ReservedKeys;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.KeyLink;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;
import io.clusterjar.internal.data.RdbFiles;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Decodes a whole file as its target would, before a restore changes anything. Used by one thread. */
final class BackupCheck implements RdbVisitor {
    private final NodeDescription target;
    private final RdbCompatibility compatibility;
    private final DefinitionCommands links = new DefinitionCommands();
    private final List<String> warnings = new ArrayList<>();
    private long keys;

    private BackupCheck(NodeDescription target, ServerConfig config) {
        this.target = target;
        compatibility = RdbCompatibility.of(config);
    }

    /** Checks a file, or throws a {@link TransferException}. */
    static BackupCheck of(Path file, Master target) {
        ServerConfig config = target.config();
        BackupCheck check = new BackupCheck(target.description(), config);
        read(file, check, config);
        for (KeyLink link : check.links.activeLinks()) {
            byte[] source = Bytes.latin1(link.source());
            byte[] destination = Bytes.latin1(link.target());
            if (target.description().clustered() && Slots.slotOf(source) != Slots.slotOf(destination)) {
                throw TransferException.permanent("a compaction rule links " + QuotedText.of(source) + " and "
                        + QuotedText.of(destination) + ", which a site keeps in different slots. Restore into one"
                        + " machine, and give both keys the same hash tag there");
            }
        }
        return check;
    }

    static void read(Path file, RdbVisitor visitor, ServerConfig config) {
        try {
            if (!Files.isRegularFile(file)) {
                throw new IOException(Files.exists(file) ? "Not a regular file" : "No such file");
            }
            RdbFiles.read(file, visitor, config);
        } catch (IOException e) {
            throw TransferException.permanent(ConfigFiles.reason(e));
        } catch (UncheckedIOException | CorruptRdbException e) {
            throw TransferException.permanent(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the number of keys, including those whose TTL has passed. */
    long keys() {
        return keys;
    }

    /** Returns one line for each kind of record that the restore skips. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public RdbCompatibility compatibility() {
        return compatibility;
    }

    @Override
    public void onSkipped(String warning) {
        warnings.add(warning);
    }

    @Override
    public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
        if (database >= target.databases()) {
            throw TransferException.permanent("the file has keys in database " + database + ", but the target has "
                    + (target.databases() == 1 ? "only database 0" : "databases=" + target.databases()));
        } else if (!ReservedKeys.contains(key)) {
            links.detach(database, key, value);
            keys++;
        }
    }
}
