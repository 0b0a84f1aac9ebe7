package io.clusterjar.engine.site.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A backup that a replica has written before a full resync. It is in the node's directory, and its name describes it.
 *
 * <pre>
 * before-resync-NUMBER-TIME-copy.rdb            only data that came from a master
 * before-resync-NUMBER-TIME-own.rdb             has writes of the machine itself
 * before-resync-NUMBER-TIME-own-7-events.rdb    also has undelivered events
 * </pre>
 *
 * @param number orders the files, because the clock can be wrong
 */
public record ResyncBackupFile(String name, long number, boolean hasOwnWrites, long events) {
    /** The file that marks a replica's directory as having writes that did not come from a master. */
    public static final String OWN_WRITES = "own-writes";

    private static final String PREFIX = "before-resync-";
    private static final Pattern NAME =
            Pattern.compile(PREFIX + "(\\d{1,15})-\\w+-(copy|own)(?:-(\\d{1,15})-events)?\\.rdb");

    /** Returns the backups among some file names, the oldest first. */
    public static List<ResyncBackupFile> among(List<String> names) {
        List<ResyncBackupFile> files = new ArrayList<>();
        for (String name : names) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()) {
                long events = parts.group(3) == null ? 0 : Long.parseLong(parts.group(3));
                files.add(new ResyncBackupFile(
                        name, Long.parseLong(parts.group(1)), parts.group(2).equals("own"), events));
            }
        }
        files.sort(Comparator.comparingLong(ResyncBackupFile::number).thenComparing(ResyncBackupFile::name));
        return files;
    }

    public static boolean isOne(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns the name of the next file. It includes the time, because a machine restores a path only once. */
    static String nextName(List<ResyncBackupFile> existing, long nowMs, boolean hasOwnWrites, long events) {
        long number = existing.isEmpty() ? 1 : existing.getLast().number + 1;
        String time = Instant.ofEpochSecond(nowMs / 1000).toString().replaceAll("\\W", "");
        return PREFIX + number + "-" + time + (hasOwnWrites ? "-own" : "-copy")
                + (events > 0 ? "-" + events + "-events" : "") + ".rdb";
    }
}
