package io.clusterjar.runtime.os;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;

/** Makes the creation, renaming and deletion of files durable, where the file system supports that. */
final class DirectorySync {
    private DirectorySync() {}

    /** Returns true on systems that can open a directory, and can rename or delete an open file. */
    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Syncs a directory. Like Redis, ignores {@code EINVAL} and {@code EBADF} from file systems that cannot. */
    static void sync(Path directory, FilePlatform platform) throws IOException {
        if (!isPosix(directory)) {
            return;
        }
        try (AsynchronousFileChannel channel = platform.openForSync(directory)) {
            try {
                channel.force(true);
            } catch (IOException e) {
                if (!isUnsupported(String.valueOf(e.getMessage()))) {
                    throw e;
                }
            }
        }
    }

    private static boolean isUnsupported(String message) {
        return message.contains("Invalid argument")
                || message.contains("Bad file descriptor")
                || equalsLocalizedEinval(message);
    }

    /** Java reports errno only as localized text. Syncing the null device yields the text of {@code EINVAL}. */
    private static boolean equalsLocalizedEinval(String message) {
        try (AsynchronousFileChannel device = FilePlatform.SYSTEM.openForSync(Path.of("/dev/null"))) {
            device.force(true);
            return false;
        } catch (IOException e) {
            return message.equals(e.getMessage());
        }
    }
}
