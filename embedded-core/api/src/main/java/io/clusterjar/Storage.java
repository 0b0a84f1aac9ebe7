package io.clusterjar;

import io.clusterjar.runtime.DiskFactory;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The location of the nodes' RDB, AOF and {@code nodes.conf} files, for {@link DeploymentBuilder#storage}.
 *
 * <p>Instances are immutable, thread-safe and reusable. Only one deployment at a time can use a directory. Two
 * instances are equal if they denote the same location.
 *
 * @since 0.1.0
 */
public class Storage {
    private final DiskFactory disks;

    Storage(DiskFactory disks) {
        this.disks = disks;
    }

    /**
     * Returns in-memory storage, the default. Files survive a node crash but not the deployment.
     * {@link CrashMode#POWER_LOSS} discards data that was not synced.
     */
    public static Storage memory() {
        return new Storage(DiskFactory.memory());
    }

    /**
     * Returns storage in the given directory, which is created if missing. Each node uses a subdirectory.
     * {@link DeploymentBuilder#storage} describes how existing files are reopened.
     *
     * <p>If a deployment in any JVM is using the directory, a second one throws {@link StartFailedException}.
     */
    public static Storage directory(Path directory) {
        Objects.requireNonNull(directory, "directory");
        return new Storage(DiskFactory.directory(directory));
    }

    DiskFactory disks() {
        return disks;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Storage that && disks.equals(that.disks);
    }

    @Override
    public int hashCode() {
        return disks.hashCode();
    }

    /** Returns {@code memory} or the path of the directory. */
    @Override
    public String toString() {
        return disks.directory().map(Path::toString).orElse("memory");
    }
}
