package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read-only file or directory that the user named by a path or a {@code classpath:} location. It need not exist.
 * Immutable. {@link #toString()} returns its name for error messages.
 */
public final class UserFile {
    public static final String CLASSPATH = "classpath:";

    /** Null for a class path resource. */
    private final @Nullable Path path;

    private final String resource;
    private final ClassLoader loader;

    private UserFile(@Nullable Path path, String resource, ClassLoader loader) {
        this.path = path;
        this.resource = resource;
        this.loader = loader;
    }

    /** Returns a file of any file system. A relative path starts at the working directory. */
    public static UserFile of(Path path) {
        return new UserFile(path.toAbsolutePath().normalize(), "", contextLoader());
    }

    /**
     * Resolves a path, or a {@code classpath:} location of the calling thread's context class loader.
     *
     * @throws IllegalArgumentException if the location is blank or not a valid path
     */
    public static UserFile of(String location) {
        if (location.isBlank() || location.equals(CLASSPATH)) {
            throw new IllegalArgumentException(
                    "location='" + location + "' names no file; use a path or " + CLASSPATH + "NAME");
        }
        return of(Path.of("")).child(location);
    }

    /** Resolves a name against this directory, unless it is an absolute path or a {@code classpath:} location. */
    public UserFile child(String name) {
        if (name.startsWith(CLASSPATH)) {
            return new UserFile(null, normalize(name.substring(CLASSPATH.length())), loader);
        }
        try {
            if (path != null) {
                return new UserFile(path.resolve(name).normalize(), "", loader);
            }
            return name.startsWith("/") || Path.of(name).isAbsolute()
                    ? new UserFile(Path.of(name).toAbsolutePath().normalize(), "", loader)
                    : new UserFile(null, normalize(resource + "/" + name), loader);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("'" + name + "' is not a valid path: " + e.getReason(), e);
        }
    }

    /** Resolves a name against the directory of this file. */
    public UserFile sibling(String name) {
        return child("..").child(name);
    }

    /** Returns the last element of the name. */
    public String fileName() {
        return path != null
                ? Objects.toString(path.getFileName(), "")
                : resource.substring(resource.lastIndexOf('/') + 1);
    }

    /** Returns the path of this file, or null for a resource that is missing or inside an archive. */
    public @Nullable Path localPath() {
        if (path != null) {
            return path;
        }
        URL url = loader.getResource(resource);
        if (url == null || !url.getProtocol().equals("file")) {
            return null;
        }
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException _) {
            return Path.of(url.getPath()); // some class loaders do not escape their URLs
        }
    }

    public boolean exists() {
        return path != null ? Files.exists(path) : loader.getResource(resource) != null;
    }

    public boolean isDirectory() {
        Path local = localPath();
        return local != null ? Files.isDirectory(local) : !list().isEmpty();
    }

    /**
     * Returns the sorted names in this directory, or none if this is not a directory.
     *
     * @throws IllegalArgumentException if the directory cannot be read
     */
    public List<String> list() {
        Path local = localPath();
        try {
            if (local == null) {
                return listArchive();
            }
            if (!Files.isDirectory(local)) {
                return List.of();
            }
            try (Stream<Path> files = Files.list(local)) {
                return files.map(file -> file.getFileName().toString()).sorted().toList();
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private List<String> listArchive() throws IOException {
        URL url = loader.getResource(resource);
        if (url == null || !(connect(url) instanceof JarURLConnection archive)) {
            return List.of();
        }
        String entry = Objects.toString(archive.getEntryName(), "");
        String prefix = entry.isEmpty() || entry.endsWith("/") ? entry : entry + "/";
        try (JarFile jar = archive.getJarFile()) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.startsWith(prefix) && name.length() > prefix.length())
                    .map(name -> name.substring(prefix.length()).split("/", 2)[0])
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    /** Opens the file. {@link #unreadable} converts a failure into an error for the user. */
    public InputStream open() throws IOException {
        Path local = localPath();
        if (local != null) {
            if (Files.isDirectory(local)) {
                throw new IOException("Is a directory");
            }
            return Files.newInputStream(local);
        }
        URL url = loader.getResource(resource);
        if (url == null) {
            throw new NoSuchFileException(resource);
        }
        return connect(url).getInputStream();
    }

    /**
     * Reads and decodes a text file.
     *
     * @throws IllegalArgumentException if it cannot be read, exceeds {@link ConfigSource#MAX_BYTES} or is not text
     */
    public ConfigSource text() {
        try (InputStream in = open()) {
            return ConfigSource.decode(toString(), ConfigFiles.readBytes(in));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns an error that names this file and the cause. */
    public IllegalArgumentException unreadable(IOException cause) {
        String reason = path == null && cause instanceof NoSuchFileException
                ? "No such resource on the class path"
                : ConfigFiles.reason(cause);
        return new IllegalArgumentException("Cannot read " + this + ": " + reason, cause);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UserFile file && Objects.equals(path, file.path) && resource.equals(file.resource);
    }

    @Override
    public int hashCode() {
        return Objects.hash(path, resource);
    }

    @Override
    public String toString() {
        return path != null ? path.toString() : CLASSPATH + resource;
    }

    /** A cached connection would keep its archive open. */
    private static URLConnection connect(URL url) throws IOException {
        URLConnection connection = url.openConnection();
        connection.setUseCaches(false);
        return connection;
    }

    private static ClassLoader contextLoader() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return context != null ? context : UserFile.class.getClassLoader();
    }

    /** Removes {@code .}, {@code ..} and extra slashes, which class loaders do not resolve in archives. */
    private static String normalize(String name) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : name.split("[/\\\\]", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return String.join("/", parts);
    }
}
