package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.NodesFile;
import io.clusterjar.engine.cluster.gossip.NodesFileException;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Detects damage in the {@code nodes.conf} of an edge node. The last variable of the file is a CRC-32C in hex, which
 * Redis skips. It excludes the addresses, so that an operator can edit them.
 *
 * <pre>
 * vars currentEpoch 3 lastVoteEpoch 0 cjChecksum1 9ae0c1f2
 * </pre>
 */
public final class NodesFileCheck {
    private static final String VARIABLE = " cjChecksum1 ";
    private static final String VARIABLES = "vars currentEpoch ";

    private final String text;

    public NodesFileCheck(byte[] content) {
        text = Bytes.text(content);
    }

    static byte[] withChecksum(byte[] content) {
        return Bytes.latin1(withChecksum(Bytes.text(content, 0, content.length - 1)));
    }

    private static String withChecksum(String lines) {
        CRC32C crc = new CRC32C();
        for (String line : lines.split("\n", -1)) {
            int address = line.indexOf(' ') + 1;
            int bus = line.indexOf('@');
            crc.update(Bytes.latin1(bus < address ? line : line.substring(0, address) + afterPort(line, bus + 1)));
            crc.update('\n');
        }
        return lines + VARIABLE + Long.toHexString(crc.getValue()) + "\n";
    }

    private static String afterPort(String line, int start) {
        int end = start;
        while (end < line.length() && Character.isDigit(line.charAt(end))) {
            end++;
        }
        return line.substring(end);
    }

    /** Returns false if Redis or a clusterjar without checksums wrote the file. */
    public boolean hasChecksum() {
        return text.contains(VARIABLE);
    }

    /** Describes the damage, or returns null. A file that only another server version reads is not damaged. */
    public @Nullable String damage(String path) {
        if (!text.endsWith("\n") || !text.contains("\n" + VARIABLES)) {
            return "The cluster config file " + path + " is incomplete";
        } else if (hasChecksum() && !text.equals(withChecksum(text.substring(0, text.lastIndexOf(VARIABLE))))) {
            return "The cluster config file " + path + " does not match its checksum";
        }
        String failure = null;
        for (ServerProfile profile : ServerProfile.values()) {
            try {
                NodesFile.read(Bytes.latin1(text), path, profile, 0, (_, _) -> {});
                return null;
            } catch (NodesFileException e) {
                failure = e.getMessage();
            }
        }
        return failure;
    }

    /** Returns true if the node of an undamaged file knows no other node and owns no slot. */
    public boolean isUnused() {
        String[] lines = text.split("\n", -1);
        return lines[1].startsWith(VARIABLES) && lines[0].endsWith("connected");
    }
}
