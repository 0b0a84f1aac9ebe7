package io.clusterjar.cli.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Reads a fault plan or mix from a file. */
public final class PlanFile {
    /** The largest file. */
    public static final int MAX_BYTES = 1 << 20;

    private PlanFile() {}

    /**
     * Returns the text of a UTF-8 or UTF-16 file, without a byte order mark. Comment lines, which a mix does not allow,
     * are removed.
     *
     * @param option the option that names the file
     */
    public static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new UsageException(option + "=" + file + " is larger than " + MAX_BYTES + " bytes");
            }
            return new String(bytes, charset(bytes))
                    .replaceFirst("^\uFEFF", "")
                    .lines()
                    .filter(line -> !line.strip().startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (NoSuchFileException e) {
            throw new UsageException(option + "=" + file + " does not exist");
        } catch (IOException e) {
            throw new UsageException(option + "=" + file + " cannot be read: " + e);
        }
    }

    /** A plan starts with an ASCII character, so a zero byte identifies UTF-16 without a byte order mark. */
    private static Charset charset(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[0] == (byte) 0xFE)) {
            return StandardCharsets.UTF_16BE;
        }
        return bytes.length >= 2 && (bytes[1] == 0 || bytes[1] == (byte) 0xFE)
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }
}
