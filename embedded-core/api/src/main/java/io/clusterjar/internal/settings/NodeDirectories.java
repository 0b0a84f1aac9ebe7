package io.clusterjar.internal.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directories below a storage directory, in which nodes and sentinels replace and delete files. */
public final class NodeDirectories {
    private NodeDirectories() {}

    /**
     * Returns true if the file is such a directory or is inside one, by its name or through symbolic links.
     *
     * @throws IllegalArgumentException if the links cannot be resolved
     */
    public static boolean contain(Path storage, UserFile file) {
        Path path = file.localPath();
        if (path == null || !path.getFileSystem().equals(storage.getFileSystem())) {
            return false;
        }
        try {
            return isInside(storage.toAbsolutePath().normalize(), path)
                    || (Files.exists(storage)
                            && Files.exists(path)
                            && isInside(storage.toRealPath(), path.toRealPath()));
        } catch (IOException e) {
            throw file.unreadable(e);
        }
    }

    private static boolean isInside(Path storage, Path path) {
        return path.startsWith(storage)
                && storage.relativize(path).getName(0).toString().matches("(node|sentinel)-[0-9]+");
    }
}
