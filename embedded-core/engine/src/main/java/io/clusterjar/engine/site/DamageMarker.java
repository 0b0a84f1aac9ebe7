package io.clusterjar.engine.site;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The empty file that shows that a node of a site has set files aside, which may have the only data of a shard. A driver
 * has it removed once the site is whole again, or the loss is accepted. Confined to the node's thread.
 */
public final class DamageMarker {
    public static final String NAME = "awaits-recovery";

    private static final String PREFIX = " aside=";

    private final Disk disk;
    private boolean present;

    DamageMarker(Disk disk) {
        this.disk = disk;
        present = disk.read(NAME) != null;
    }

    /** Creates the file durably, in the directory of a stopped node. */
    public static void create(Disk disk) {
        disk.replace(NAME, Bytes.EMPTY);
    }

    /** Removes the file, unless the request is for an earlier ID, after which the node has had further damage. */
    void remove(String requestedId, String ownId) {
        if (present && requestedId.equals(ownId)) {
            disk.delete(NAME);
            present = false;
        }
    }

    /** Returns the field that the node appends to its status, with its leading space, or an empty string. */
    String format() {
        return present ? PREFIX + URLEncoder.encode(disk.path(), StandardCharsets.UTF_8) : "";
    }

    /** Returns the directory of a node that has the file, or else null. */
    public static @Nullable String parse(String status) {
        int start = status.indexOf(PREFIX);
        return start < 0
                ? null
                : URLDecoder.decode(status.substring(start + PREFIX.length()).split(" ", 2)[0], StandardCharsets.UTF_8);
    }
}
