package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.fixture.DefinitionCommands;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.LargeValue;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.site.backup.NodeDescription;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.EncodingLimits;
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
import org.jspecify.annotations.Nullable;

/** Decodes a whole file as its target would, before a restore changes anything. Used by one thread. */
final class BackupCheck implements LargeValue.Visitor {
    /** A node holds several copies of a command: for the AOF, for its replicas, and as the value. */
    private static final int HEAP_DIVISOR = 10;
    /** An empty target has nothing to lose, so only what can never fit is refused. */
    private static final int EMPTY_HEAP_DIVISOR = 5;

    private final long maxWholeBytes;
    private final EncodingLimits limits;
    private final NodeDescription target;
    private final RdbCompatibility compatibility;
    private final DefinitionCommands links = new DefinitionCommands();
    private final List<String> warnings = new ArrayList<>();
    private long keys;
    /** Reported after the checksum, because a damaged length can be the cause. */
    private @Nullable String tooLarge;

    private BackupCheck(Masters masters, ServerConfig config) {
        target = masters.all().getFirst().description();
        compatibility = RdbCompatibility.of(config);
        limits = EncodingLimits.of(config);
        long heapBytes = masters.all().stream()
                .mapToLong(master -> master.description().heapBytes())
                .min()
                .orElseThrow();
        maxWholeBytes = heapBytes / (masters.hasData() ? HEAP_DIVISOR : EMPTY_HEAP_DIVISOR);
    }

    /** Checks a file, or throws a {@link TransferException}. It needs at least as much heap as loading the file. */
    static BackupCheck of(Path file, Masters masters, Runnable onProgress) {
        Master target = masters.all().getFirst();
        ServerConfig config = target.config();
        BackupCheck check = new BackupCheck(masters, config);
        read(file, check, config, onProgress);
        if (check.tooLarge != null) {
            throw TransferException.permanent(check.tooLarge);
        }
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

    static void read(Path file, LargeValue.Visitor visitor, ServerConfig config, Runnable onProgress) {
        try {
            if (!Files.isRegularFile(file)) {
                throw new IOException(Files.exists(file) ? "Not a regular file" : "No such file");
            }
            RdbFiles.read(file, visitor, config, onProgress);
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
        if (count(database, key)) {
            links.detach(database, key, value);
        }
    }

    @Override
    public void largeEntry(int database, byte[] key, LargeValue value, long expireAtMs) {
        if (!count(database, key)) {
            return;
        }
        if (value.wholeBytes() <= maxWholeBytes) {
            value.verify(limits, whole -> links.detach(database, key, whole));
        } else {
            tooLarge = "the key " + QuotedText.of(key) + " has " + value.wholeBytes() + " bytes that cannot be divided,"
                    + " and the heap of the target allows " + maxWholeBytes + ". Start its machines with a larger -Xmx";
        }
    }

    /** Returns false for a key that is not restored. */
    private boolean count(int database, byte[] key) {
        if (database >= target.databases()) {
            throw TransferException.permanent("the file has keys in database " + database + ", but the target has "
                    + (target.databases() == 1 ? "only database 0" : "databases=" + target.databases()));
        } else if (ReservedKeys.contains(key)) {
            return false;
        }
        keys++;
        return true;
    }
}
