package io.clusterjar.engine.node;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sets all files of a stopped node aside, in numbered sets within its directory. Nothing is copied or deleted.
 *
 * <pre>
 * damaged-1.pending             the reason, while files are being moved
 * damaged-1/reason.txt          the same file afterwards
 * damaged-1/nodes.conf          the files of the directory itself
 * damaged-1.appendonlydir/...   the files of each subdirectory
 * </pre>
 *
 * The pending file is durable before the first file moves, so that {@link #finish} can continue after a crash. Only its
 * name matters for that.
 */
public final class DamagedFiles {
    /** The number of sets in one directory. A disk that damages files more often needs an operator. */
    public static final int MAX_SETS = 16;

    private static final String PREFIX = "damaged-";
    private static final String PENDING = ".pending";
    private static final String REASON = "/reason.txt";
    private static final Pattern MEMBER = Pattern.compile(PREFIX + "([1-9]\\d{0,8})[./].*");
    /** The record of a restored backup. Without it, the next start would try to restore that backup again. */
    private static final String KEPT = "restored-from";

    private final Disk disk;

    public DamagedFiles(Disk disk) {
        this.disk = disk;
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

    /** Returns the number of sets. */
    public int count() {
        return numbers().size();
    }

    /** Returns a shell pattern for all sets. */
    public String location() {
        return disk.path() + "/" + PREFIX + "*";
    }

    /** Begins a set. From then on the node must not start before {@link #finish} has returned. */
    public void begin(String reason) {
        TreeSet<Integer> numbers = numbers();
        disk.replace(PREFIX + (numbers.isEmpty() ? 1 : numbers.last() + 1) + PENDING, Bytes.utf8(reason + "\n"));
    }

    /** Completes a set that has begun. Returns its reason and location, or null if there is none. */
    public @Nullable String finish() {
        TreeSet<Integer> numbers = numbers();
        String set = PREFIX + (numbers.isEmpty() ? 0 : numbers.last());
        byte[] reason = disk.read(set + PENDING);
        if (reason == null) {
            return null;
        }
        List<String> files = disk.list();
        for (String file : files) {
            if (!MEMBER.matcher(file).matches() && !file.equals(KEPT)) {
                disk.rename(file, set + (file.contains("/") ? "." : "/") + file);
            }
        }
        disk.rename(set + PENDING, set + REASON);
        return new String(reason, StandardCharsets.UTF_8).strip() + ". All its files are now in " + disk.path() + "/"
                + set + " and " + set + ".*";
    }
}
