package io.clusterjar.cli.support;

import io.clusterjar.engine.util.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a fault plan or mix from a file. */
public final class PlanFile {
    /** The largest file. */
    public static final int MAX_BYTES = 1 << 20;

    private PlanFile() {}

    /**
     * Returns the text of a file. Comment lines can be in any encoding, and are emptied.
     *
     * @param option the option that names the file
     */
    public static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new UsageException(option + "=" + file + " is larger than " + MAX_BYTES + " bytes");
            }
            String name = option + "=" + file;
            return TextDecoder.utf8(name, TextDecoder.byteString(name, bytes).replaceAll("(?md)^[ \\t]*#.*", ""));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } catch (NoSuchFileException _) {
            throw new UsageException(option + "=" + file + " does not exist");
        } catch (IOException e) {
            throw new UsageException(option + "=" + file + " cannot be read: " + e);
        }
    }
}
