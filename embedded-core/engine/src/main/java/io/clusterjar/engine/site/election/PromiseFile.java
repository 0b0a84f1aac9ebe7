package io.clusterjar.engine.site.election;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.util.Bytes;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file with the promise of a node. It exists from the first start on, so that its loss is noticed.
 *
 * <pre>
 * 1 BALLOT CRC32C LF      the format version, the promise, and the checksum of both in hex
 * </pre>
 */
public final class PromiseFile {
    public static final String NAME = "promise";

    private static final String VERSION = "1 ";

    private PromiseFile() {}

    /**
     * Returns the promise, which is {@link Ballot#NONE} without a file, or null if the file is damaged.
     *
     * @throws IllegalStateException if the file has a later format
     */
    public static @Nullable Ballot read(Disk disk) {
        byte[] file = disk.read(NAME);
        if (file == null) {
            return Ballot.NONE;
        }
        String text = Bytes.text(file);
        int end = text.lastIndexOf(' ');
        if (end < VERSION.length() || !text.equals(withChecksum(text.substring(0, end)))) {
            return null;
        } else if (!text.startsWith(VERSION)) {
            throw new IllegalStateException("A later version of clusterjar wrote " + disk.path() + "/" + NAME);
        }
        return Ballot.parse(text.substring(VERSION.length(), end));
    }

    /** Replaces the promise durably. */
    public static void write(Disk disk, Ballot ballot) {
        disk.replace(NAME, Bytes.latin1(withChecksum(VERSION + ballot)), true);
    }

    private static String withChecksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(Bytes.latin1(text));
        return text + " " + Long.toHexString(crc.getValue()) + "\n";
    }
}
