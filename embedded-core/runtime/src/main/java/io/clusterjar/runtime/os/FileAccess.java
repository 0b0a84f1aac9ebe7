package io.clusterjar.runtime.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The users who may read new directories and files. Existing ones keep their permissions. */
public enum FileAccess {
    /** Those whom the umask, or the parent's access control list, allows. */
    DEFAULT,
    /** Only the owner, if the file system has permissions. */
    OWNER_ONLY;

    /** Creates a directory and its parents, unless it exists. */
    public void createDirectories(Path directory) throws IOException {
        for (Path path = directory; path != null; path = path.getParent()) {
            SymbolicLinks.requireTarget(path);
        }
        if (this == OWNER_ONLY) {
            OwnerOnly.createDirectories(directory);
        } else {
            Files.createDirectories(directory);
        }
    }

    /** Creates an empty file, which must not exist. */
    public void createFile(Path file) throws IOException {
        if (this == OWNER_ONLY) {
            OwnerOnly.restrictIfAllowed(OwnerOnly.createWithMode(file));
        } else {
            Files.createFile(file);
        }
    }

    /**
     * Precedes the opening of a node's file by a call that would create it with the default mode. The file inherits the
     * access control list of its directory, because a node creates files on its event loop.
     */
    void beforeOpening(Path file) throws IOException {
        if (this == OWNER_ONLY && !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            OwnerOnly.createWithMode(file);
        }
    }
}
