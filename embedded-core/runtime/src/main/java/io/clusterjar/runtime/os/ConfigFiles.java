package io.clusterjar.runtime.os;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludeStack;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads configuration files from the file system, up to the size limit of {@link ConfigSource}. */
public final class ConfigFiles {
    private ConfigFiles() {}

    /**
     * Reads and decodes a file.
     *
     * @throws UncheckedIOException if it cannot be read; the message ends with the reason
     * @throws IllegalArgumentException if it is too large or is not text
     */
    public static IncludeStack.File read(Path file) {
        ConfigSource source = ConfigSource.decode(file.toString(), readBytes(file));
        try {
            // A pipe has no real path.
            return new IncludeStack.File(source, (Files.isRegularFile(file) ? file.toRealPath() : file).toString());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Reads a file for {@link ConfigSource#decode}.
     *
     * @throws UncheckedIOException if it cannot be read; the message ends with the reason
     */
    public static byte[] readBytes(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return readBytes(in);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Reads a stream for {@link ConfigSource#decode}. Stops one byte after the limit, so that decoding fails. */
    public static byte[] readBytes(InputStream in) throws IOException {
        return in.readNBytes(ConfigSource.MAX_BYTES + 1);
    }

    /** Returns the operating system's description of a failure, without the file name. */
    public static String reason(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "No such file or directory";
        }
        if (failure instanceof AccessDeniedException) {
            return "Permission denied";
        }
        String reason = failure instanceof FileSystemException other ? other.getReason() : failure.getMessage();
        return reason == null ? failure.getClass().getSimpleName() : reason;
    }

    private static UncheckedIOException unreadable(Path file, IOException cause) {
        return new UncheckedIOException("cannot read " + file + ": " + reason(cause), cause);
    }
}
