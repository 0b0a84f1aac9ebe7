package io.clusterjar.durability;

import static io.clusterjar.testing.OptionalProgram.MKFS_EXT4;
import static io.clusterjar.testing.OptionalProgram.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.Precondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An ext4 file system on a loop device. Its image has only what the file system has sent to the device, so a copy of
 * the image lacks the page cache, like a disk after a power cut. The mounts, the image and the loop device end with
 * the namespace.
 */
final class Disk {
    private static final int SIZE_MB = 128;

    private final Namespace namespace;
    private final Path images;
    private final Path mountPoint;

    /** Mounts an empty disk, or skips the test if this system has no loop devices. */
    Disk(Namespace namespace, Path scratch) throws IOException, InterruptedException {
        this.namespace = namespace;
        images = Files.createDirectory(scratch.resolve("images"));
        mountPoint = Files.createDirectory(scratch.resolve("disk"));
        // In memory, an fsync does not wait for the other users of the real disk.
        namespace.run(MOUNT, "--no-mtab", "-t", "tmpfs", "tmpfs", images.toString());
        format();
        Namespace.Result mounted = tryScript("mount --no-mtab -o loop image \"$1\"");
        Precondition.require(mounted.exitCode() == 0, "power cuts need a loop device and ext4: " + mounted.output());
    }

    /** Returns the root of the file system, as the namespace's processes see it. */
    Path path() {
        return mountPoint;
    }

    /** Discards what was not fsynced. The processes that use the disk must have ended. */
    void cutPower() throws IOException, InterruptedException {
        // The kernel can write back during a copy, which would then mix two instants.
        script("until cp --sparse=always image copy && cmp -s image copy; do :; done");
        script("umount --no-mtab \"$1\" && mv copy image && mount --no-mtab -o loop image \"$1\"");
    }

    /** Replaces the disk with an empty one. */
    void replace() throws IOException, InterruptedException {
        script("umount --no-mtab \"$1\" && rm image");
        format();
        script("mount --no-mtab -o loop image \"$1\"");
    }

    private void format() throws IOException, InterruptedException {
        String image = images.resolve("image").toString();
        namespace.run(MKFS_EXT4, "-q", "-b", "4096", "-E", "lazy_itable_init=0", image, SIZE_MB + "M");
    }

    private void script(String commands) throws IOException, InterruptedException {
        Namespace.Result result = tryScript(commands);
        assertThat(result.exitCode()).as("%s: %s", commands, result.output()).isZero();
    }

    /** Runs in the directory of the images, with the mount point as {@code $1}. */
    private Namespace.Result tryScript(String commands) throws IOException, InterruptedException {
        return namespace.tryRun(
                List.of("/bin/sh", "-c", "cd \"$0\" && " + commands, images.toString(), mountPoint.toString()), "");
    }
}
