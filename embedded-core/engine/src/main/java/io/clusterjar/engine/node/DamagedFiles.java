package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.aof.checked.AofPrefix;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.site.DamageMarker;
import io.clusterjar.engine.site.backup.ResyncBackupFile;
import io.clusterjar.engine.site.events.FormerMasterEvents;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.NodeLog;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sets the files of a stopped node aside, in numbered sets within its directory.
 *
 * <pre>
 * damaged-1.pending             the reason, while files are being moved
 * damaged-1/reason.txt          the same file afterwards
 * damaged-1/nodes.conf          the files of the directory itself
 * damaged-1.appendonlydir/...   the files of each subdirectory
 * appendonlydir/damaged-1.*     the AOF, if that is a symbolic link, because a rename cannot leave a volume
 * </pre>
 *
 * The pending file is durable before the first file moves, so that {@link #resume} can continue after a crash. Only its
 * name matters for that.
 */
public final class DamagedFiles {

    private static final String PREFIX = "damaged-";
    private static final String PENDING = ".pending";
    private static final String REASON = "/reason.txt";
    private static final Pattern MEMBER = Pattern.compile(PREFIX + "([1-9]\\d{0,8})[./].*");
    /** The record of a restored backup. Without it, the next start would try to restore that backup again. */
    private static final String KEPT = "restored-from";

    private final Disk disk;
    private final ServerConfig config;
    private final String aofPrefix;

    public DamagedFiles(Disk disk, ServerConfig config) {
        aofPrefix = config.aofPrefix();
        this.disk = disk;
        this.config = config;
    }

    /** Returns true if the file belongs to a set. */
    public static boolean isSetAside(String file) {
        return MEMBER.matcher(file).matches();
    }

    /** Returns the numbers of the sets in ascending order. */
    private TreeSet<Integer> numbers() {
        TreeSet<Integer> numbers = new TreeSet<>();
        for (String file : disk.list()) {
            Matcher member = MEMBER.matcher(file);
            if (member.matches()) {
                numbers.add(Integer.valueOf(member.group(1)));
            }
        }
        return numbers;
    }

    /**
     * Deletes the AOF of the oldest set whose data another node has, and returns false if there is none.
     *
     * @param isReceiving true if a master is sending its data. Otherwise the node must have recovered already
     */
    boolean deleteOneCopy(boolean isReceiving, NodeLog log) {
        if (config.edge().siteCopies() > 0) {
            return false; // after an accepted loss, a set can be the only copy of its shard
        }
        try {
            List<String> files = disk.list();

            boolean hasRecovered = files.contains(FormerMasterEvents.SYNC_FILE);
            for (int number : numbers()) {
                String set = PREFIX + number;
                boolean isCopy = files.contains(nameIn(set, FormerMasterEvents.SYNC_FILE))
                        && !files.contains(nameIn(set, ResyncBackupFile.OWN_WRITES));
                List<String> aof = files.stream()
                        .filter(file -> file.startsWith(nameIn(set, aofPrefix)))
                        .toList();
                if ((isReceiving || hasRecovered) && isCopy && !aof.isEmpty()) {
                    aof.forEach(disk::delete);
                    log.warning("Deleted the AOF of " + set + ", because the data needs its space");
                    return true;
                }
            }
        } catch (UncheckedIOException e) {
            log.warning("Cannot delete damaged files: " + e.getMessage());
        }
        return false;
    }

    /** Moves all files to a new set, and returns its reason and location. */
    public String setAside(String reason) {
        String set = nextSet();
        disk.replace(set + PENDING, Bytes.utf8(reason + "\n"));
        return finish(set, reason);
    }

    /** Like {@link #setAside}, but leaves the AOF before its damage. Returns null if no checksum locates that. */
    public @Nullable String setAsideFromDamage(String reason) {
        AofPrefix intact = AofPrefix.find(disk, config);
        if (intact == null) {
            return null;
        }
        String set = nextSet();
        try {
            intact.copyRest(file -> nameIn(set, file));
            disk.replace(set + REASON, Bytes.utf8(reason + "\n"));
        } catch (UncheckedIOException e) { // each attempt on a full disk would leave a set
            disk.list().stream().filter(file -> file.startsWith(set + ".")).forEach(disk::delete);
            throw e;
        }
        intact.cutRest();
        return reason.strip() + ". The rest is now in " + disk.path() + "/" + set + ".*";
    }

    private String nextSet() {
        TreeSet<Integer> numbers = numbers();
        return PREFIX + (numbers.isEmpty() ? 1 : numbers.last() + 1);
    }

    /**
     * Completes an interrupted set, and returns its reason and location, or else null. Must precede each start.
     *
     * <p>A pending file alone is no proof of damage: earlier releases left one in every node of a site whose directory
     * was a symbolic link. It is deleted if no file has moved, because the start then finds any damage again.
     */
    public @Nullable String resume() {
        String result = null;
        for (int number : numbers()) {
            String set = PREFIX + number;
            byte[] reason = disk.read(set + PENDING);
            if (reason != null && isPartlyMoved(set)) {
                result = finish(set, new String(reason, StandardCharsets.UTF_8));
            } else if (reason != null) {
                disk.delete(set + PENDING);
            }
        }
        return result;
    }

    /** Returns false if the set has no files, or only those of an earlier set with the same number. */
    private boolean isPartlyMoved(String set) {
        List<String> files = disk.list(aofPrefix);
        return !files.contains(set + REASON)
                && files.stream().noneMatch(file -> files.contains(nameIn(set, file)))
                && files.stream()
                        .filter(file -> !file.equals(set + PENDING))
                        .anyMatch(file -> file.startsWith(set + "/") || file.startsWith(set + "."));
    }

    private String finish(String set, String reason) {
        if (config.edge().siteCopies() > 0) {
            DamageMarker.create(disk);
        }
        for (String file : disk.list()) {
            boolean stays = file.equals(KEPT) || file.equals(DamageMarker.NAME) || ResyncBackupFile.isOne(file);
            if (!isSetAside(file) && !stays) {
                disk.rename(file, nameIn(set, file));
            }
        }
        String location = disk.path() + "/" + set + " and " + set + ".*";
        String folder = aofPrefix.substring(0, aofPrefix.lastIndexOf('/') + 1);
        String linkedSet = folder + set + ".";
        for (String file : disk.list(aofPrefix)) {
            if (file.startsWith(aofPrefix)) {
                disk.rename(file, unusedName(linkedSet + file.substring(folder.length())));
            }
        }
        if (disk.list(linkedSet).stream().anyMatch(file -> file.startsWith(linkedSet))) {
            location += " and " + linkedSet + "*";
        }
        disk.rename(set + PENDING, set + REASON);
        return reason.strip() + ". All its files are now in " + location;
    }

    private static String nameIn(String set, String file) {
        return set + (file.contains("/") ? "." : "/") + file;
    }

    /** A number is used again once an operator has removed its set, possibly without the files behind a link. */
    private String unusedName(String name) {
        List<String> taken = disk.list(name);
        String unused = name;
        for (int copy = 2; taken.contains(unused); copy++) {
            unused = name + "." + copy;
        }
        return unused;
    }
}
