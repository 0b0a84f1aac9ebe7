package io.clusterjar.agent.internal.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.agent.internal.rewrite.Rewriter;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.settings.BuildDirectory;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * Files that save work in the next JVM. A file counts as missing if it is damaged, or if another build of the agent or
 * another JDK wrote it. Files are replaced atomically, so that builds can share the directory. A failure to read or
 * write only costs time. Thread-safe.
 *
 * <pre>
 * | key: 8 bytes | CRC-32C of the content: 4 bytes | content |
 * </pre>
 */
public final class CacheDirectory {
    /** The name of the directory in the build's directory. */
    static final String NAME = "clusterjar-cache";

    /** A larger file is neither read nor written. */
    static final int MAX_CONTENT_BYTES = 128 << 20;

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final Logger LOG = LazyLogger.of(CacheDirectory.class);

    private final @Nullable Path directory;
    private final long key;

    CacheDirectory(@Nullable Path directory, long key) {
        this.directory = directory;
        this.key = key;
    }

    /** Returns a cache that stays empty. */
    public static CacheDirectory none() {
        return new CacheDirectory(null, 0);
    }

    /** Returns the cache of the build on the class path. Without such a build, the cache stays empty. */
    public static CacheDirectory ofBuild() {
        Path build = BuildDirectory.ofClassPath().orElse(null);
        try {
            return build == null ? none() : new CacheDirectory(build.resolve(NAME), key());
        } catch (IOException | URISyntaxException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot identify the build of the agent, so nothing is cached", e);
            return none();
        }
    }

    private static long key() throws IOException, URISyntaxException {
        CRC32C agent = new CRC32C();
        // In an IDE, the agent can be a directory, and ASM a jar of its own.
        for (Path code : new TreeSet<>(List.of(codeOf(Rewriter.class), codeOf(ClassReader.class)))) {
            try (Stream<Path> files = Files.walk(code)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    agent.update(Files.readAllBytes(file));
                }
            }
        }
        Set<String> modules = new TreeSet<>();
        ModuleLayer.boot().modules().forEach(module -> modules.add(module.getName()));
        CRC32C jdk = new CRC32C();
        jdk.update((System.getProperty("java.home") + System.getProperty("java.vendor") + Runtime.version() + modules)
                .getBytes(UTF_8));
        return (agent.getValue() << Integer.SIZE) | jdk.getValue();
    }

    private static Path codeOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** Returns the content of a file, which is empty if the file is missing. */
    ByteBuffer read(String name) {
        Path file = directory == null ? null : directory.resolve(name);
        try {
            if (file != null && Files.isRegularFile(file) && Files.size(file) <= HEADER_BYTES + MAX_CONTENT_BYTES) {
                ByteBuffer bytes;
                // A channel would leave the thread a direct buffer of the file's size.
                try (InputStream in = new FileInputStream(file.toFile())) {
                    bytes = ByteBuffer.wrap(in.readAllBytes());
                }
                if (bytes.remaining() >= HEADER_BYTES && bytes.getLong() == key && bytes.getInt() == checksum(bytes)) {
                    return bytes;
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot read " + file, e);
        }
        return ByteBuffer.allocate(0);
    }

    /** Replaces a file with the remaining bytes of a heap buffer. */
    void write(String name, ByteBuffer content) {
        if (directory == null || content.remaining() > MAX_CONTENT_BYTES) {
            return;
        }
        Path temporary = directory.resolve(name + "." + ProcessHandle.current().pid() + "."
                + Thread.currentThread().threadId() + ".tmp");
        try {
            Files.createDirectories(directory);
            try {
                try (OutputStream out = new FileOutputStream(temporary.toFile())) {
                    out.write(ByteBuffer.allocate(HEADER_BYTES)
                            .putLong(key)
                            .putInt(checksum(content))
                            .array());
                    out.write(content.array(), content.position(), content.remaining());
                }
                Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot write " + directory.resolve(name), e);
        }
    }

    private static int checksum(ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }

    /** Returns the lines of a text file, or none if it is missing. */
    public List<String> readLines(String name) {
        ByteBuffer content = read(name);
        return new String(content.array(), content.position(), content.remaining(), UTF_8)
                .lines()
                .toList();
    }

    /** Replaces a text file. */
    public void writeLines(String name, List<String> lines) {
        write(name, ByteBuffer.wrap(String.join("\n", lines).getBytes(UTF_8)));
    }
}
