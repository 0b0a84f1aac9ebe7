package io.clusterjar.runtime.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** File operations that distinguish a missing file from a symbolic link whose target cannot be reached. */
final class SymbolicLinks {
    private SymbolicLinks() {}

    /** Throws if the path is a link without a reachable target. */
    static void requireTarget(Path path) throws IOException {
        if (Files.isSymbolicLink(path) && !Files.exists(path)) {
            throw new IOException("the symbolic link " + path + " does not reach its target "
                    + Files.readSymbolicLink(path) + ". Mount its volume, or correct the link");
        }
    }

    /** Returns true for a link whose target is not known to be missing, as with a loop or a denied permission. */
    static boolean mayHaveTarget(Path path) {
        return Files.isSymbolicLink(path) && !Files.notExists(path);
    }
}
