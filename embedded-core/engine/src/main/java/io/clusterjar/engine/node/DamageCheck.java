package io.clusterjar.engine.node;

import io.clusterjar.engine.cluster.NodesFileCheck;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.aof.AofInventory;
import io.clusterjar.engine.persistence.aof.CorruptAofException;
import io.clusterjar.engine.persistence.offheap.Checkpoints;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.site.election.PromiseFile;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.NodeLog;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds damaged and missing files of an edge node. Files that another version, a module or a larger heap would load are
 * not damaged: such a mistake in the settings affects all machines of a site at once.
 */
public final class DamageCheck {
    /** The file that shows that the node has had an AOF. It contains its format version. */
    public static final String AOF_MARKER = "has-aof";

    private static final int MAX_REASON_CHARS = 1000;

    private final Disk disk;
    private final ServerConfig config;

    public DamageCheck(Disk disk, ServerConfig config) {
        this.disk = disk;
        this.config = config;
    }

    /** Checks the small files of a stopped node, and that none is missing. Describes the first damage, or returns null. */
    public @Nullable String inspect() {
        if (!config.flag(ConfigKey.APPENDONLY)) {
            return null;
        }
        AofInventory aof;
        try {
            aof = new AofInventory(disk, config);
        } catch (CorruptAofException e) {
            return damageOf(e); // the load reports any other failure
        }
        List<String> files = disk.list();
        // The first AOF after a checkpoint begins with its incremental file.
        boolean hadAof =
                files.contains(AOF_MARKER) || aof.hasIncrement() && !files.contains(Checkpoints.CHECKPOINT_FILE);
        if (hadAof && !aof.exists()) {
            return missing(aof);
        }
        String damage = config.edge().siteCopies() > 0 ? inspectIdentity(aof, files) : null;
        return damage == null ? null : printable(damage);
    }

    private static String missing(AofInventory aof) {
        return "The AOF manifest " + aof.manifestPath() + " is missing or lists no file";
    }

    private @Nullable String inspectIdentity(AofInventory aof, List<String> files) {
        String promisePath = disk.path() + "/" + PromiseFile.NAME;
        Ballot promise = PromiseFile.read(disk);
        if (promise == null) {
            return "The file " + promisePath + " does not match its checksum";
        }
        boolean hasData = aof.exists() || files.contains(Checkpoints.CHECKPOINT_FILE);
        String name = config.text(ConfigKey.CLUSTER_CONFIG_FILE);
        byte[] content = disk.read(name);
        if (content == null) {
            return hasData || !promise.equals(Ballot.NONE)
                    ? "The cluster config file " + disk.path() + "/" + name + " is missing"
                    : null;
        }
        NodesFileCheck nodes = new NodesFileCheck(content);
        String damage = nodes.damage(disk.path() + "/" + name);
        if (damage != null) {
            return damage;
        } else if (!hasData && !nodes.isUnused()) {
            return missing(aof);
        }
        return nodes.hasChecksum() && !files.contains(PromiseFile.NAME)
                ? "The file " + promisePath + " is missing"
                : null;
    }

    /** Creates the files that {@link #inspect} expects once the node has run. */
    public void prepare() {
        if (config.edge().siteCopies() > 0 && disk.read(PromiseFile.NAME) == null) {
            PromiseFile.write(disk, Ballot.NONE);
        }
    }

    /** Records that the AOF exists. A full disk must not prevent the start. */
    static void markAof(Disk disk, NodeLog log) {
        try {
            if (disk.read(AOF_MARKER) == null) {
                disk.replace(AOF_MARKER, Bytes.latin1("1\n"));
            }
        } catch (UncheckedIOException e) {
            log.warning("Cannot create " + AOF_MARKER + "; the next start tries again: " + e.getMessage());
        }
    }

    /** Describes the damage that has ended a load, or returns null if the failure has another cause. */
    public static @Nullable String damageOf(Throwable failure) {
        if (!(failure instanceof CorruptAofException corrupt) || !corrupt.isDamage()) {
            return null;
        }
        String message = String.valueOf(corrupt.getMessage());
        int advice = message.indexOf(": make a backup of your AOF file"); // it names a program of Redis
        return printable(advice < 0 ? message : message.substring(0, advice));
    }

    /** Cleans a message that may quote the damaged bytes. */
    private static String printable(String message) {
        return message.substring(0, Math.min(message.length(), MAX_REASON_CHARS))
                .replaceAll("\\p{Cc}+", "?");
    }
}
