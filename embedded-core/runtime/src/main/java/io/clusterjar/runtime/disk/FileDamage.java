package io.clusterjar.runtime.disk;

import io.clusterjar.engine.port.disk.Disk;
import java.util.Arrays;
import java.util.Objects;

/** The ways in which a fault damages a file. */
public enum FileDamage {
    /** Removes the last bytes. */
    TORN_TAIL,
    /** Overwrites the last bytes with zeros. */
    ZEROED_TAIL,
    /** Appends zeros, as when a power cut persists the length of a file but not its data. */
    EXTRA_ZEROS,
    /** Flips the lowest bit of the byte at a distance from the end. The distance wraps around at the start. */
    CHANGED_BYTE,
    /** Removes all bytes. */
    EMPTY,
    /** Deletes the file. */
    MISSING;

    /**
     * Damages an existing file that no process has open.
     *
     * @param bytes the length of the tail, or the distance of the changed byte; at least 1
     */
    public void apply(Disk disk, String name, int bytes) {
        byte[] content = Objects.requireNonNull(disk.read(name), name);
        int tailStart = Math.max(0, content.length - bytes);
        switch (this) {
            case TORN_TAIL -> disk.replace(name, Arrays.copyOf(content, tailStart));
            case ZEROED_TAIL -> {
                Arrays.fill(content, tailStart, content.length, (byte) 0);
                disk.replace(name, content);
            }
            case EXTRA_ZEROS -> disk.replace(name, Arrays.copyOf(content, Math.addExact(content.length, bytes)));
            case CHANGED_BYTE -> {
                if (content.length > 0) {
                    content[Math.floorMod(-bytes, content.length)] ^= 1;
                    disk.replace(name, content);
                }
            }
            case EMPTY -> disk.replace(name, new byte[0]);
            case MISSING -> disk.delete(name);
        }
    }
}
